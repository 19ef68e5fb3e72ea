'use strict';

/** The last event of each name. */
const state = {status: {nodes: []}, listeners: [], topics: {topics: []}, groups: [], records: [], holds: []};
const errors = new Map();
const pending = new Set();
const shown = new Map();
const byId = id => document.getElementById(id);

/** Creates an element. Texts become text nodes, and are never parsed as HTML. */
function element(tag, attributes, ...children) {
  const created = document.createElement(tag);
  Object.entries(attributes).forEach(([name, value]) => created.setAttribute(name, value));
  created.append(...children.flat());
  return created;
}

const span = (style, text) => element('span', {class: style}, text);
const code = text => element('code', {}, text);
const note = text => element('p', {class: 'muted'}, text);
const details = (key, summary, ...content) =>
  element('details', {'data-key': key}, element('summary', {'data-key': 'summary ' + key}, summary), ...content);

function table(columns, rows, empty) {
  return rows.length === 0 ? note(empty) : element('table', {},
    element('thead', {}, element('tr', {}, columns.map(name => element('th', {scope: 'col'}, name)))),
    element('tbody', {}, rows.map(row =>
      element('tr', {}, row.map((cell, i) => element('td', {'data-label': columns[i]}, cell))))));
}

/** Replaces a section if it has changed, and keeps its focus and its open details. */
function show(id, ...content) {
  const next = element('div', {}, ...content);
  if (shown.get(id)?.isEqualNode(next)) return;
  shown.set(id, next.cloneNode(true));
  const focus = document.activeElement.dataset.key;
  const open = [...byId(id).querySelectorAll('[open]')].map(one => one.dataset.key);
  byId(id).replaceChildren(...next.childNodes);
  for (const one of byId(id).querySelectorAll('[data-key]')) {
    if (open.includes(one.dataset.key)) one.open = true;
    if (one.dataset.key === focus) one.focus({preventScroll: true});
  }
}

/** Creates a button that posts to a path. A disabled one keeps the focus. */
function action(label, path, enabled = true, subject = '') {
  const usable = enabled && !pending.has(path);
  const button = element('button',
    {'data-key': path, 'aria-disabled': !usable, 'aria-label': `${label} ${subject}`.trim()}, label);
  button.onclick = async () => {
    if (!usable) return;
    pending.add(path);
    errors.delete('action');
    render();
    try {
      const response = await fetch(path, {method: 'POST'});
      if (!response.ok) errors.set('action', await response.text());
    } catch (failure) {
      errors.set('action', failure.message);
    }
    pending.delete(path);
    render();
  };
  return button;
}

function nodeRow(node) {
  const {brokers, controller} = state.topics;
  const isBroker = node.role === 'broker' && node.state === 'running';
  const problem = node.problem || (isBroker && brokers && !brokers.includes(node.id) ? 'not registered' : '');
  const role = isBroker && !state.status.kraft && controller === node.id ? 'broker, controller' : node.role;
  const enabled = {start: node.state !== 'running', pause: node.state === 'running'};
  return [node.name, role,
    span(problem || node.state !== 'running' ? 'bad' : 'good', node.state + (problem && ': ' + problem)),
    node.actions.map(name => action(name, `${name}/${node.name}`, enabled[name] ?? node.state !== 'stopped', node.name))];
}

function listener({name, protocol, route, addresses, settings}) {
  const copy = element('button', {'data-key': 'copy ' + name}, 'Copy settings');
  copy.onclick = () => navigator.clipboard.writeText(settings).then(() => copy.textContent = 'Copied');
  const verified = state.status.verification?.listeners[name];
  return [
    details('listener ' + name,
      [name, ' ', span('muted', protocol), ' ', verified === undefined ? span('muted', '· not verified')
        : span(verified ? 'good' : 'bad', verified ? '· verified ' + route : '· verification failed')],
      element('pre', {}, settings), copy),
    element('p', {}, code(addresses.replaceAll(',', ', ')))];
}

function topicRow({name, partitions}) {
  const named = (label, test) => {
    const found = partitions.filter(test).map(one => `${name}-${one.number}`);
    return found.length === 0 ? [] : element('div', {class: 'bad'},
      `${label}: ${found.slice(0, 6).join(', ')}${found.length > 6 ? ` and ${found.length - 6} more` : ''}`);
  };
  const problems = [named('no leader', one => one.leader < 0),
    named('under-replicated', one => one.inSync.length < one.replicas.length)].flat();
  return [
    details('topic ' + name, name, table(['Partition', 'Leader', 'Replicas', 'In sync', 'End'],
      partitions.map(one =>
        [one.number, one.leader < 0 ? 'none' : one.leader, one.replicas.join(), one.inSync.join(), one.end < 0 ? '?' : one.end]))),
    partitions.length,
    [...new Set(partitions.map(one => one.leader).filter(id => id >= 0))].sort((a, b) => a - b).join(', '),
    problems.length ? problems : span('good', 'all in sync')];
}

function steps({completed = [], remaining = []}) {
  return completed.length + remaining.length === 0 ? note('No deployment is running.') : element('ol', {},
    completed.map(step => element('li', {}, span('good', 'done: '), step)),
    remaining.map((step, i) => element('li', {class: i ? 'muted' : 'current'}, (i ? 'next: ' : 'now: ') + step)));
}

function verification(report) {
  const [headline, ...lines] = report.text.split('\n');
  return details('verification', span(report.passed ? 'good' : 'bad', headline), element('pre', {}, lines.join('\n')));
}

function render() {
  const {status} = state;
  const filter = byId('filter').value.trim().toLowerCase();
  document.title = byId('name').textContent = status.name ?? 'Slipway';
  show('summary', status.summary ?? '');
  show('alerts',
    state.holds.map(reason => element('p', {}, span('bad', reason),
      '. The cluster is held while this page is open. ', action('Continue', 'continue'))),
    [...errors].map(([source, text]) => element('p', {class: 'bad'}, `${source}: ${text}`)));
  const columns = ['Name', 'Role', 'State', 'Actions'].slice(0, status.nodes.some(node => node.actions.length) ? 4 : 3);
  show('nodes', table(columns, status.nodes.map(node => nodeRow(node).slice(0, columns.length)), 'No nodes.'));
  show('listeners', status.outdated ? note('Brokers or listeners have changed. Open the page of the new deployment.') : [],
    state.listeners.flatMap(listener));
  show('steps', steps(status));
  show('topics', table(['Name', 'Partitions', 'Leaders', 'Replicas'], state.topics.topics.map(topicRow), 'No topics.'),
    state.topics.omitted ? note(`${state.topics.omitted} more topics aren't shown.`) : []);
  show('groups', table(['Name', 'Members', 'Lag'],
    state.groups.map(group => [group.name, group.members, group.lag.map(line => element('div', {}, line))]), 'No groups.'));
  show('verification', status.verification ? verification(status.verification) : note('None yet.'),
    element('p', {}, action('Verify now', 'verify')));
  show('records', table(['Time', 'Partition', 'Offset', 'Key', 'Value', 'Headers'],
    state.records
      .filter(one => [one.partition, one.key, one.value, one.headers].some(text => text.toLowerCase().includes(filter)))
      .map(one => [new Date(one.time).toLocaleTimeString(), one.partition, one.offset, code(one.key), code(one.value), code(one.headers)]),
    'No records.'));
  show('node', element('option', {value: ''}, 'none'), status.nodes.map(node => element('option', {}, node.name)));
}

async function readLog() {
  const node = byId('node').value;
  const text = node && await fetch('log/' + node).then(response => response.text(), failure => failure.message);
  if (node === byId('node').value) show('log', text);
}

async function followLog() {
  await readLog();
  setTimeout(followLog, 1000);
}

const events = new EventSource('events');
events.onopen = () => show('connection', span('good', 'Live'));
events.onerror = () => show('connection', span('bad', 'Disconnected: this is the last known state'));
events.onmessage = event => {
  const {name, value, error} = JSON.parse(event.data);
  if (error) {
    errors.set(name, error);
  } else {
    errors.delete(name);
    state[name] = value;
  }
  render();
};
byId('filter').oninput = render;
byId('node').onchange = readLog;
followLog();
