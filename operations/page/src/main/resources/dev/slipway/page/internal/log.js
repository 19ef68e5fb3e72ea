// The log of a node.

import {byId, code, element, note, show, warning} from './dom.js';
import {choice, get, isConnected, isDisconnected, keepChoice, state} from './state.js';

let node = choice('log');
let isReading = false;

const showLines = lines => show('log', lines.map(line => element('span', {'data-key': line}, line)));

export async function followLog() {
  const name = node;
  if (!name || isReading || !isConnected()) return;
  isReading = true;
  const {text, location, failure} = await get('log', {node: name}).catch(error => ({failure: error.message}));
  isReading = false;
  if (name !== node) return;
  if (failure) return show('source', warning('Not up to date: ' + failure));
  show('source', element('p', {class: 'muted'}, 'These are the last lines.', location ? [' The whole log: ', code(location)] : []));
  showLines(text.split(/^/m));
}

export function renderLog() {
  const names = new Set([...state.status.nodes.map(one => one.name), node]);
  show('node', element('option', {value: ''}, 'none'), [...names].filter(Boolean).map(name => element('option', {'data-key': name}, name)));
  if (byId('node').value !== node) byId('node').value = node;
  byId('node').disabled = isDisconnected();
  byId('lines').hidden = !node;
}

byId('node').onchange = () => {
  node = byId('node').value;
  keepChoice('log', node);
  show('source', node ? note('Reading…') : []);
  showLines([]);
  renderLog();
  followLog();
};
