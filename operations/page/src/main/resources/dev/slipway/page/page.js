'use strict';

/** The last event of each name. */
const state = {status: {nodes: []}, listeners: [], topics: {topics: [], names: []}, counts: {}, groups: [], records: [], holds: []};
const errors = new Map();
const stale = new Set();
const pending = new Set();
const shown = new Map();
/** The chosen topic and text: the topic's details, one page of records, and the positions of the pages up to this one. */
const chosen = {topic: '', text: '', details: null, page: null, positions: [''], request: 0};
/** The records in the list, and the content of the open ones by their id. */
const list = {records: [], opened: new Map()};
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

/** Creates a table. Keys identify its rows if others can be added before them. */
function table(columns, rows, empty, keys = []) {
  return rows.length === 0 ? note(empty) : element('table', {},
    element('thead', {}, element('tr', {}, columns.map(name => element('th', {scope: 'col'}, name)))),
    element('tbody', {}, rows.map((row, r) =>
      element('tr', {'data-key': keys[r] ?? ''}, row.map((cell, i) => element('td', {'data-label': columns[i]}, cell))))));
}

/** Returns the children of a node by their name, their key, and their position among those with the same ones. */
function identified(parent) {
  const counts = new Map();
  return new Map([...parent.childNodes].map(child => {
    const kind = `${child.nodeName} ${child.dataset?.key}`;
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
    return [`${counts.get(kind)} ${kind}`, child];
  }));
}

/** Gives an element the content of another. Nodes that both have stay, with their focus, selection and open details. */
function updateChildren(parent, next) {
  const present = identified(parent);
  const wanted = identified(next);
  present.forEach((child, id) => wanted.has(id) || child.remove());
  let position = parent.firstChild;
  wanted.forEach((child, id) => {
    const kept = present.get(id);
    if (kept) update(kept, child);
    if (kept === position) position = kept.nextSibling; else parent.insertBefore(kept ?? child, position);
  });
}

function update(node, next) {
  if (node instanceof Text) {
    if (node.data !== next.data) node.data = next.data;
    return;
  }
  for (const name of new Set([...node.getAttributeNames(), ...next.getAttributeNames()])) {
    const value = next.getAttribute(name);
    if (name === 'open' || value === node.getAttribute(name)) continue;
    if (value === null) node.removeAttribute(name); else node.setAttribute(name, value);
  }
  node.onclick = next.onclick;
  updateChildren(node, next);
}

/** Updates a section if it has changed. */
function show(id, ...content) {
  const next = element('div', {}, ...content);
  if (shown.get(id)?.isEqualNode(next)) return;
  shown.set(id, next.cloneNode(true));
  updateChildren(byId(id), next);
}

/** Creates a button that posts to a path. A disabled one keeps the focus. */
function action(label, path, enabled = true, subject = '', body = () => undefined, done = () => {}) {
  const usable = enabled && !pending.has(path);
  const button = element('button',
    {type: 'button', 'data-key': path, 'aria-disabled': !usable, 'aria-label': `${label} ${subject}`.trim()}, label);
  button.onclick = async () => {
    if (!usable) return;
    pending.add(path);
    errors.delete('action');
    render();
    try {
      const response = await fetch(path, {method: 'POST', body: body()});
      if (response.ok) done(); else errors.set('action', await response.text());
    } catch (failure) {
      errors.set('action', failure.message);
    }
    pending.delete(path);
    render();
  };
  return button;
}

function nodeRow(node) {
  const {brokers, controller, leader} = state.topics;
  const isBroker = node.role === 'broker' && node.state === 'running';
  const problem = node.problem || (isBroker && brokers && !brokers.includes(node.id) ? 'not registered' : '');
  const votes = node.role !== 'controller' && node.role !== 'broker' ? false : state.status.voters.includes(node.id);
  const controls = votes ? (leader === node.id ? 'active controller' : 'controller')
    : isBroker && !state.status.kraft && controller === node.id ? 'controller' : '';
  const role = [node.role === 'controller' && controls ? '' : node.role, controls].filter(Boolean).join(', ');
  const enabled = {start: node.state !== 'running', pause: node.state === 'running'};
  return [node.name, role,
    span(problem || node.state !== 'running' ? 'bad' : 'good', node.state + (problem && ': ' + problem)),
    node.actions.map(name => action(name, `${name}/${node.name}`, enabled[name] ?? node.state !== 'stopped', node.name))];
}

function listener({name, protocol, route, addresses, settings}) {
  const copy = element('button', {'data-key': 'copy ' + name}, 'Copy settings');
  copy.onclick = ({target}) => navigator.clipboard.writeText(settings).then(() => target.textContent = 'Copied');
  const verified = state.status.verification?.outdated ? undefined : state.status.verification?.listeners[name];
  return [
    details('listener ' + name,
      [name, ' ', span('muted', protocol), ' ', verified === undefined ? span('muted', '· not verified')
        : span(verified ? 'good' : 'bad', verified ? '· verified ' + route : '· verification failed')],
      element('pre', {}, settings), copy),
    element('p', {}, code(addresses.replaceAll(',', ', ')))];
}

/** Returns the number of records of a topic as text. */
function count(topic) {
  if (!Object.hasOwn(state.counts, topic)) return '?';
  const {records, exact} = state.counts[topic];
  return (exact ? '' : '≤ ') + records.toLocaleString('en');
}

function topicLink(name) {
  const link = element('button',
    {class: 'link', 'aria-label': 'Records of ' + name, 'aria-disabled': false, 'aria-current': name === chosen.topic}, name);
  link.onclick = () => {
    byId('topic').value = name;
    byId('filter').value = '';
    byId('records').focus({preventScroll: true});
    const reveal = () => byId('viewer').scrollIntoView({block: 'nearest'});
    search().then(reveal);
    reveal();
  };
  return link;
}

function topicRow({name, partitions}) {
  const named = (label, test) => {
    const found = partitions.filter(test).map(one => one.number);
    return found.length === 0 ? [] : element('div', {class: 'bad'},
      `${label}: partition${found.length > 1 ? 's' : ''} ${found.slice(0, 6).join(', ')}${found.length > 6 ? ` and ${found.length - 6} more` : ''}`);
  };
  const problems = [named('no leader', one => one.leader < 0),
    named('under-replicated', one => one.inSync.length < one.replicas.length)].flat();
  return [
    topicLink(name),
    count(name),
    partitions.length,
    [...new Set(partitions.map(one => one.leader).filter(id => id >= 0))].sort((a, b) => a - b).join(', '),
    problems.length ? problems : span('good', 'all in sync')];
}

function steps({completed = [], remaining = []}) {
  return completed.length + remaining.length === 0 ? note('Complete. No change is in progress.') : element('ol', {},
    completed.map(step => element('li', {}, span('good', 'done: '), step)),
    remaining.map((step, i) => element('li', {class: i ? 'muted' : 'current'}, (i ? 'next: ' : 'now: ') + step)));
}

function verification(report) {
  const [headline, ...lines] = report.text.split('\n');
  return [
    details('verification', span(report.outdated ? 'muted' : report.passed ? 'good' : 'bad', headline), element('pre', {}, lines.join('\n'))),
    note(`Seen at ${new Date(report.time).toLocaleTimeString()}.${report.outdated ? ' Nodes have changed since.' : ''}`)];
}

/** Indents a JSON object or array. It changes only white space, so numbers keep their digits and duplicate keys stay. */
function formatted(text) {
  if (!/^\s*[[{]/.test(text)) return text;
  try {
    JSON.parse(text);
  } catch {
    return text;
  }
  let depth = 0;
  // Without a limit, the indentation would grow with the square of the depth.
  const line = () => '\n' + '  '.repeat(Math.min(depth, 32));
  return text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*}|\[\s*]|[[\]{},:]|\s+/g, token => {
    if (token === '{' || token === '[') return depth++, token + line();
    if (token === '}' || token === ']') return depth--, line() + token;
    return token === ',' ? ',' + line() : token === ':' ? ': ' : token.trim();
  });
}

function time(millis) {
  const date = new Date(Number(millis));
  if (millis < 0 || !(date.getFullYear() < 10000)) return millis;
  const day = date.toDateString() === new Date().toDateString() ? '' : date.toLocaleDateString() + ' ';
  return day + date.toLocaleTimeString([], {hourCycle: 'h23', hour: '2-digit', minute: '2-digit', second: '2-digit', fractionalSecondDigits: 3});
}

const recordId = record => [record.topic, record.partition, record.offset, record.time].join(' ');
const isSelected = node => !getSelection().isCollapsed && getSelection().containsNode(node, true);

/** Divides a text into blocks of lines. The browser lays out only those that are visible. */
const blocks = text => text.match(/(?:[^\n]+\n?|\n){1,500}/g) ?? [];

/** Opens or closes a record. If the list has only its beginning, the rest is requested. */
async function toggle(record, open) {
  const id = recordId(record);
  if (open === list.opened.has(id)) return;
  const indented = ({key, value, headers}) => ({key: blocks(formatted(key)), value: blocks(formatted(value)), headers: blocks(headers)});
  const content = {...indented(record), loading: record.cut};
  if (open) list.opened.set(id, content); else list.opened.delete(id);
  renderRecords();
  if (!open || !record.cut) return;
  const {topic, partition, offset, time} = record;
  const whole = await get('record', {topic, partition, offset, time}).then(indented, failure => ({failure: failure.message}));
  Object.assign(content, whole, {loading: false});
  renderRecords();
}

function recordContent(record, {key, value, headers, loading, failure}) {
  const part = (name, text, bytes = -1) => [
    element('h3', {}, name, bytes < 0 ? [] : span('muted', ` ${bytes.toLocaleString('en')} ${bytes === 1 ? 'byte' : 'bytes'}`)),
    element('pre', {}, text.map(block => element('span', {}, block)))];
  return element('div', {class: 'record'},
    note(`${record.topic}, partition ${record.partition}, offset ${record.offset}, ${time(record.time)}`),
    loading ? note('Reading the rest…') : [],
    failure ? element('p', {class: 'bad'}, 'Only the beginning is shown. ' + failure) : [],
    part('Key', key, record.keyBytes), headers.length ? part('Headers', headers) : [], part('Value', value, record.valueBytes));
}

/** Creates the line of a record, and its content if it is open. */
function recordRow(record, cells) {
  const content = list.opened.get(recordId(record));
  const mark = record.transaction ? span('bad', record.transaction === 'open' ? 'not committed yet ' : 'aborted ') : [];
  const line = element('summary', {class: 'line'}, cells.map((cell, i) => element('span', {}, i === 4 ? mark : [], cell)));
  // Selecting text with the mouse ends with a click.
  line.onclick = event => event.detail === 0 || !isSelected(event.currentTarget);
  const row = element('details', {'data-key': recordId(record)}, line, content ? recordContent(record, content) : []);
  row.open = Boolean(content);
  row.ontoggle = () => {
    if (!row.isConnected) return;
    if (!row.open) row.scrollIntoView({block: 'nearest'});
    toggle(record, row.open);
  };
  return row;
}

/** Shows records. One that is open, selected or focused stays, at the same place on the screen, while newer ones arrive. */
function showRecords(records, empty) {
  const box = byId('records');
  const inUse = [...box.children].filter(row => row.open || isSelected(row) || row.querySelector(':focus-visible'));
  const kept = new Set(inUse.map(row => row.dataset.key));
  records.forEach(record => kept.delete(recordId(record)));
  list.records = [...records, ...list.records.filter(record => kept.has(recordId(record)))];
  const columns = ['Time', 'Partition', 'Offset', 'Key', 'Value', 'Headers'];
  const lines = list.records.map(one => [time(one.time), chosen.topic ? one.partition : `${one.topic}-${one.partition}`,
    one.offset, one.key, one.value, one.headers].map(cell => String(cell).slice(0, 300)));
  const width = i => Math.min(24, Math.max(columns[i].length, ...lines.map(line => line[i].length))) + 0.1;
  box.style.setProperty('--columns',
    columns.map((name, i) => name === 'Value' ? 'minmax(33%, 1fr)' : `minmax(0, ${width(i)}ch)`).join(' '));
  const {top, bottom} = box.getBoundingClientRect();
  const anchor = inUse.find(row => row.getBoundingClientRect().bottom > top && row.getBoundingClientRect().top < bottom);
  const offset = () => anchor.getBoundingClientRect().top - box.getBoundingClientRect().top;
  const before = anchor && offset();
  show('records', lines.length === 0 ? note(empty) : [
    element('div', {class: 'line muted', 'aria-hidden': true}, columns.map(name => element('span', {}, name))),
    ...list.records.map((record, i) => recordRow(record, lines[i]))]);
  if (anchor?.isConnected) box.scrollTop += offset() - before;
}

function lag(group, {text, topic, partitions}) {
  return partitions ? details(`lag ${group} ${topic}`, text, table(['Partition', 'Committed', 'End', 'Lag'], partitions)) : text;
}

/** Creates a button that shows another page of the chosen topic. */
function turn(label, enabled, positions) {
  const button = element('button', {'data-key': label, 'aria-disabled': !enabled, 'aria-label': label}, label);
  button.onclick = () => enabled && search(positions());
  return button;
}

async function get(path, query) {
  const response = await fetch(`${path}?${new URLSearchParams(query)}`);
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

const failedPage = failure => ({records: [], failure: failure.message});

/** Reads a page of the chosen topic, or searches the latest records. The response to an earlier request is ignored. */
async function search(positions = ['']) {
  clearTimeout(typing);
  const request = ++chosen.request;
  const topic = byId('topic').value;
  const text = byId('filter').value.trim();
  if (chosen.topic !== topic) {
    chosen.details = null;
    list.opened.clear();
  }
  Object.assign(chosen, {topic, text, page: null, positions});
  list.records = [];
  render();
  if (!topic) return text && searchLatest(request);
  const [page, found] = await Promise.all([
    get('records', {topic, text, before: positions.at(-1)}).catch(failedPage),
    chosen.details ?? get('topic', {topic}).catch(() => null)]);
  if (request !== chosen.request) return;
  Object.assign(chosen, {page, details: found});
  render();
}

/** Searches the latest records whenever they have changed. Only the server has their whole texts. */
async function searchLatest(request, searched) {
  const {records} = state;
  if (request !== chosen.request) return;
  if (records !== searched) {
    const page = await get('latest', {text: chosen.text}).catch(failedPage);
    if (request !== chosen.request) return;
    // Without a connection, the last result stays.
    if (!page.failure || !chosen.page) chosen.page = page;
    renderRecords();
  }
  setTimeout(searchLatest, 500, request, records);
}

function topicDetails({topic, text, page, positions, details: found}) {
  const partitions = state.topics.topics.find(one => one.name === topic)?.partitions;
  const isWhole = page?.older === '' && !text && positions.length === 1 && page.leaderless.length === 0;
  return [
    span('muted', 'Records: ' + (isWhole ? page.records.length : count(topic))),
    !partitions ? [] : details('partitions', 'Partitions', table(['Partition', 'Leader', 'Replicas', 'In sync', 'End'],
      partitions.map(one =>
        [one.number, one.leader < 0 ? 'none' : one.leader, one.replicas.join(), one.inSync.join(), one.end < 0 ? '?' : one.end]))),
    !found ? [] : [
      details('settings', 'Settings', table(['Name', 'Value', 'Set for'], found.settings, "All are Kafka's defaults.")),
      details('acls', 'ACLs', table(['Principal', 'Permission', 'Topics', 'Host'], found.acls, 'None.'))],
    page?.leaderless?.length ? span('bad', 'Not shown, without a leader: partition ' + page.leaderless.join(', ')) : []].flat();
}

function renderRecords() {
  const {topic, text, page, positions} = chosen;
  show('topic', element('option', {value: ''}, 'latest of all topics'),
    [...new Set([...state.topics.names, topic])].filter(Boolean).map(name => element('option', {'data-key': name}, name)));
  if (byId('topic').value !== topic) byId('topic').value = topic;
  byId('send').hidden = !topic || !state.status.writable || topic.startsWith('__');
  show('sending', action('Send', 'send', true, '',
    () => new URLSearchParams({topic: chosen.topic, key: byId('key').value, value: byId('value').value}), () => search()));
  show('paging', topic ? [turn('Latest', true, () => ['']), turn('Newer', positions.length > 1, () => chosen.positions.slice(0, -1)),
    turn('Older', Boolean(page?.older), () => [...chosen.positions, chosen.page.older])] : []);
  show('details', topic ? topicDetails(chosen) : []);
  if (!topic && !text) showRecords(state.records, 'No records.');
  else if (!page) showRecords([], 'Reading…');
  else showRecords(page.records, page.failure ?? (!topic ? 'None of the latest records. Choose a topic to search all of it.'
    : page.older ? 'None so far. Press Older to search on.' : 'No records.'));
}

function render() {
  const {status} = state;
  const old = name => stale.has(name) ? note('This is the last known state, since a broker is down or busy.') : [];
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
  const topics = state.topics.topics.map(topic => topic.name);
  show('topics',
    element('div', {class: 'scroll'},
      table(['Name', 'Records', 'Partitions', 'Leaders', 'Replicas'], state.topics.topics.map(topicRow), 'No topics.', topics)),
    topics.some(name => state.counts[name]?.exact === false) ? note('≤ Compacted records and transaction markers may be included.') : [],
    state.topics.omitted ? note(`${state.topics.omitted} more topics can be chosen under Records.`) : [], old('topics'));
  show('groups', element('div', {class: 'scroll'}, table(['Name', 'Members', 'Lag'],
    state.groups.map(group => [group.name, group.members, group.lag.map(one => lag(group.name, one))]), 'No groups.',
    state.groups.map(group => group.name))), old('groups'));
  show('verification', status.verification ? verification(status.verification) : note('None yet.'),
    element('p', {}, action('Verify now', 'verify')));
  renderRecords();
  show('node', element('option', {value: ''}, 'none'), status.nodes.map(node => element('option', {'data-key': node.name}, node.name)));
}

async function readLog() {
  const node = byId('node').value;
  const text = node && await fetch('log/' + node).then(response => response.text(), failure => failure.message);
  if (node === byId('node').value) show('log', text.split(/^/m).map(line => element('span', {'data-key': line}, line)));
}

async function followLog() {
  await readLog();
  setTimeout(followLog, 1000);
}

const events = new EventSource('events');
events.onopen = () => show('connection', span('good', 'Live'));
events.onerror = () => show('connection', span('bad', 'Disconnected: this is the last known state'));
events.onmessage = event => {
  const message = JSON.parse(event.data);
  const {name} = message;
  errors.delete(name);
  stale.delete(name);
  if (message.error) errors.set(name, 'not up to date: ' + message.error);
  else if (message.stale) stale.add(name);
  else state[name] = message.value;
  render();
};
let typing;
byId('filter').oninput = () => {
  clearTimeout(typing);
  typing = setTimeout(search, 300);
};
byId('topic').onchange = () => search();
byId('send').onsubmit = event => event.preventDefault();
byId('node').onchange = readLog;
followLog();
