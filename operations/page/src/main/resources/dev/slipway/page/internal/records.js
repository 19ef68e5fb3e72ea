// The list of records.

import {byId, element, note, quantity, show, span} from './dom.js';
import {changed, get} from './state.js';

/** The records in the list, and the content of the open ones by their id. */
const list = {records: [], opened: new Map()};

/** Forgets the records that the list keeps because they are in use. */
export function clearRecords(closesAll) {
  list.records = [];
  if (closesAll) list.opened.clear();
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
  changed();
  if (!open || !record.cut) return;
  const {topic, partition, offset, time} = record;
  const whole = await get('record', {topic, partition, offset, time}).then(indented, failure => ({failure: failure.message}));
  Object.assign(content, whole, {loading: false});
  changed();
}

function recordContent(record, {key, value, headers, loading, failure}) {
  const part = (name, text, bytes = -1) => [
    element('h3', {}, name, bytes < 0 ? [] : span('muted', ' ' + quantity(bytes, 'byte'))),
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
export function showRecords(records, empty, withTopics) {
  const box = byId('records');
  const inUse = [...box.children].filter(row => row.open || isSelected(row) || row.querySelector(':focus-visible'));
  const kept = new Set(inUse.map(row => row.dataset.key));
  records.forEach(record => kept.delete(recordId(record)));
  list.records = [...records, ...list.records.filter(record => kept.has(recordId(record)))];
  const columns = ['Time', 'Partition', 'Offset', 'Key', 'Value', 'Headers'];
  const lines = list.records.map(one => [time(one.time), withTopics ? `${one.topic}-${one.partition}` : one.partition,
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
