// Buttons whose actions run in the server, and the progress and the results of these.

import {button, clock, element} from './dom.js';
import {changed, isConnected, isDisconnected, post, state} from './state.js';

/** The actions that the server hasn't accepted, by subject. Each counts until the server has another one. */
const requests = new Map();
const ofServer = subject => JSON.stringify(state.actions[subject]);

function last(subject) {
  const request = requests.get(subject);
  return request && request.follows === ofServer(subject) ? request : state.actions[subject];
}

/** Returns the name of the running action of a subject, if it has one. */
export const running = subject => last(subject)?.started ? last(subject).action : undefined;

async function start(subject, action, path) {
  const follows = ofServer(subject);
  requests.set(subject, {action, follows, started: Date.now()});
  changed();
  try {
    await post(path);
  } catch (failure) {
    requests.set(subject, {action, follows, ended: Date.now(), failure: failure.message});
    changed();
  }
}

/** Creates a button that posts to a path. A subject has one action at a time. */
export const actionButton = (label, subject, path, enabled = true, attributes = {}) =>
  button(label, enabled && isConnected() && !running(subject), () => start(subject, path.split('/')[0], path), attributes);

export const seconds = since => `${Math.max(0, Math.floor((Date.now() - since) / 1000))} s`;

/** Returns the progress or the result of the last action of a subject. */
export function outcome(subject) {
  const {action, started, ended, failure} = last(subject) ?? {};
  const line = (style, text) => [element('p', {class: 'outcome ' + style}, `${action}: ${text}`)];
  if (!action) return [];
  if (started) return isDisconnected() ? line('warning', 'the result is unknown') : line('current', `in progress for ${seconds(started)}`);
  return failure ? line('bad', `failed at ${clock(ended)}. ${failure}`) : line('muted', `done at ${clock(ended)}`);
}
