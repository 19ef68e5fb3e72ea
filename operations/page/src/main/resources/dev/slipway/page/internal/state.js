// The state of the cluster, and the connection to the page's server.

import {note, warning} from './dom.js';

/** The last value of each section. */
export const state = {
  status: {nodes: []}, listeners: [], topics: {topics: [], names: []}, counts: {}, groups: {groups: []},
  records: {records: []}, holds: [], actions: {}, slow: []};
/** The reasons why sections can't be read, other than a broker that is down. */
export const errors = new Map();
const stale = new Set();
const known = new Set();
let connection = 'connecting';
let listener = () => {};

export const changed = () => listener();
export const isConnected = () => connection === 'open';
export const isDisconnected = () => connection === 'lost';
export const isKnown = name => known.has(name);
export const isOld = (...names) =>
  isDisconnected() || names.some(name => stale.has(name) || errors.has(name) || state.slow.includes(name));

function whyOld(names) {
  if (isDisconnected()) return 'the page is disconnected';
  if (names.some(name => errors.has(name))) return 'the last read has failed';
  return names.some(name => name === 'status' || name === 'listeners') ? 'the read takes long' : 'a broker is down or busy';
}

/** Returns the text for sections that have no value yet. */
export const whyUnknown = (...names) => isOld(...names) ? `Unknown, since ${whyOld(names)}.` : 'Reading…';

export const oldWarning = (...names) =>
  isOld(...names) ? [warning(`This is the last known state, since ${whyOld(names)}.`)] : [];

/** Returns the content that is made of sections, with a warning if it is old. The first one must be known. */
export const contentOf = (names, content) =>
  isKnown(names[0]) ? [content(), oldWarning(...names)].flat(2) : [note(whyUnknown(...names))];

/** Receives the sections, and calls a function after each change. */
export function connect(onChange) {
  listener = onChange;
  const events = new EventSource('events');
  events.onopen = events.onerror = ({type}) => {
    connection = type === 'open' ? 'open' : 'lost';
    changed();
  };
  events.onmessage = event => {
    const message = JSON.parse(event.data);
    const {name} = message;
    if ('error' in message) errors.set(name, message.error); else errors.delete(name);
    if ('stale' in message) stale.add(name); else stale.delete(name);
    if ('value' in message) {
      state[name] = message.value;
      known.add(name);
    }
    changed();
  };
}

async function request(url, options) {
  const response = await fetch(url, options).catch(() => {
    throw new Error("The page's server doesn't respond. The cluster may have ended.");
  });
  if (!response.ok) throw Object.assign(new Error(await response.text()), {status: response.status});
  return response.json();
}

export const get = (path, query) => request(`${path}?${new URLSearchParams(query)}`);
export const post = (path, body) => request(path, {method: 'POST', body});

/** Returns a choice of the user. Choices are a part of the address, so that a reload keeps them. */
export const choice = name => new URLSearchParams(location.hash.slice(1)).get(name) ?? '';

export function keepChoice(name, value) {
  const choices = new URLSearchParams(location.hash.slice(1));
  if (value) choices.set(name, value); else choices.delete(name);
  history.replaceState(null, '', String(choices) ? '#' + choices : location.pathname);
}
