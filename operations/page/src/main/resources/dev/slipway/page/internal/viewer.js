// The choice of a topic and a text, and the reading of their records.

import {countOf, countText, LAST_KNOWN} from './counts.js';
import {button, byId, clock, details, element, named, note, number, quantity, show, span, table, warning} from './dom.js';
import {clearRecords, showRecords} from './records.js';
import {changed, choice, get, isConnected, isDisconnected, isKnown, isOld, keepChoice, oldWarning, state, whyUnknown} from './state.js';

/** The pause between two reads of a topic, each of which opens clients. */
const TOPIC_PAUSE_MILLIS = 2000;
const NOT_FOUND = 404;

/** The chosen topic and text: the topic's details, one page of records, and the positions of the pages up to this one. */
export const chosen = {topic: choice('topic'), text: choice('text'), details: null, page: null, positions: [''], leaderless: []};
/** The last read: its number, the version of the cluster's state before it, and its end. */
const last = {request: 0, version: undefined, ended: 0, isRunning: false};
let typing;

const isFirstPage = () => chosen.positions.length === 1;
const partitionsOf = topic => state.topics.topics.find(one => one.name === topic)?.partitions;

/** Returns a value that changes whenever the chosen records may have changed. */
const version = () => !chosen.topic ? state.records
  : JSON.stringify([countOf(chosen.topic), partitionsOf(chosen.topic)?.map(one => one.leader), isOld('topics')]);

/** Reads the chosen page. The response to an earlier request is ignored. After a failure, the former records stay. */
async function read() {
  const request = ++last.request;
  const {topic, text, positions} = chosen;
  Object.assign(last, {version: version(), isRunning: true});
  const failed = ({message, status}) =>
    ({records: [], ...(status === NOT_FOUND ? {} : chosen.page), failure: message, isFinal: status === NOT_FOUND});
  const [page, found] = await Promise.all([
    get(topic ? 'records' : 'latest', {topic, text, before: positions.at(-1)}).then(value => ({...value, time: Date.now()}), failed),
    chosen.details ?? (topic ? get('topic', {topic}).catch(() => null) : null)]);
  if (request !== last.request) return;
  Object.assign(last, {ended: Date.now(), isRunning: false});
  Object.assign(chosen, {page, details: page.isFinal ? null : found});
  // Older pages also lack the partitions that the first one has left out.
  chosen.leaderless = [...new Set([...(isFirstPage() ? [] : chosen.leaderless), ...page.leaderless ?? []])];
  changed();
}

/** Shows a page of the topic and the text in the controls. */
export async function search(positions = ['']) {
  clearTimeout(typing);
  const topic = byId('topic').value;
  const text = byId('filter').value.trim();
  clearRecords(chosen.topic !== topic);
  if (positions.length === 1) Object.assign(chosen, {details: null, leaderless: []});
  Object.assign(chosen, {topic, text, page: null, positions});
  Object.assign(last, {request: last.request + 1, isRunning: false});
  keepChoice('topic', topic);
  keepChoice('text', text);
  changed();
  if (topic || text) await read();
}

/** Shows the first page again. */
export const showLatest = () => isFirstPage() ? read() : search();

export function openTopic(name) {
  byId('topic').value = name;
  byId('filter').value = '';
  byId('records').focus({preventScroll: true});
  const reveal = () => byId('viewer').scrollIntoView({block: 'nearest'});
  search().then(reveal);
  reveal();
}

function isDue() {
  const {topic, text, page} = chosen;
  if (!(topic || text) || last.isRunning || !isConnected()) return false;
  if (!page) return true;
  if (document.hidden || (topic && Date.now() - last.ended < TOPIC_PAUSE_MILLIS)) return false;
  if (!isFirstPage() && !page.failure) return false;
  const lacksParts = page.failure ? !page.isFinal : topic && (chosen.leaderless.length > 0 || !chosen.details);
  return last.version !== version() || (lacksParts && !isOld('topics') && !countOf(topic)?.old);
}

/** Reads the first page again if it may have changed, and any page that has failed. */
export const followRecords = () => isDue() && read();

function topicDetails() {
  const {topic, text, page, details: found} = chosen;
  const partitions = partitionsOf(topic);
  const isWhole = page?.older === '' && !page.failure && !text && isFirstPage() && chosen.leaderless.length === 0
    && last.version === version() && !last.isRunning && !isOld('topics');
  return [
    span('muted', 'Records: ' + (isWhole ? page.records.length : countText(topic))),
    !partitions ? [] : details('partitions', 'Partitions', table(['Partition', 'Leader', 'Replicas', 'In sync', 'End'],
      partitions.map(one => [one.number, one.leader < 0 ? 'none' : one.leader, one.replicas.join(), one.inSync.join(),
        one.end < 0 ? '?' : number(one.end) + (one.old ? LAST_KNOWN : '')]))),
    !found ? [] : [
      details('settings', 'Settings', table(['Name', 'Value', 'Set for'], found.settings, "All are Kafka's defaults.")),
      details('acls', 'ACLs', table(['Principal', 'Permission', 'Topics', 'Host'], found.acls ?? [], found.acls ? 'None.' : "They can't be read."))],
  ].flat();
}

/** Returns the reasons why the records of the chosen topic may be old or incomplete. */
function topicWarnings() {
  const {topic, page, leaderless} = chosen;
  if (!page?.time) return [];
  const when = `Read at ${clock(page.time)}.`;
  const isFollowed = isFirstPage() && countOf(topic) && !isOld('topics', 'counts');
  return [
    page.failure ? warning(`${when} The last read has failed: ${page.failure}`) : isFollowed ? [] : note(when),
    leaderless.length ? warning(`Not shown, without a leader${isFirstPage() ? '' : ' at an earlier read'}: ${named('partition', leaderless)}`) : [],
  ].flat();
}

/** Returns the reasons why the latest records may be old or incomplete. */
function latestWarnings() {
  const {records, loading, unavailable, omitted} = state.records;
  if (!isKnown('topics')) return [];
  return [
    loading && records.length ? note('Still reading…') : [],
    unavailable ? warning(`Records may be missing, since ${quantity(unavailable, 'partition')} can't be read.`) : [],
    omitted ? warning(`Not followed: ${quantity(omitted, 'partition')} that grew least recently.`) : [],
    state.topics.unread ? warning(`Not followed: the last ${quantity(state.topics.unread, 'topic')}.`) : [],
    chosen.page?.failure && chosen.page.time ? warning('The last search has failed: ' + chosen.page.failure) : [],
    oldWarning('records', 'topics')].flat();
}

function whyEmpty() {
  const {topic, text, page} = chosen;
  if (!topic && (!isKnown('records') || state.records.loading)) return whyUnknown('records', 'topics');
  if (!topic && !text) return state.records.unavailable ? 'None in the other partitions.' : 'No records.';
  if (!page) return isDisconnected() ? whyUnknown() : 'Reading…';
  if (!page.time) return page.failure;
  if (!topic) return 'None of the latest records. Choose a topic to search all of it.';
  if (page.older) return 'None so far. Press Older to search on.';
  if (chosen.leaderless.length) return 'None in the other partitions.';
  const records = isFirstPage() ? 'record' : 'older record';
  return text ? `No ${records} contains this text.` : `No ${records}s.`;
}

export function renderViewer() {
  const {topic, text, page} = chosen;
  show('topic', element('option', {value: ''}, 'latest of all topics'),
    [...new Set([...state.topics.names, topic])].filter(Boolean).map(name => element('option', {'data-key': name}, name)));
  if (byId('topic').value !== topic) byId('topic').value = topic;
  byId('topic').disabled = byId('filter').disabled = isDisconnected();
  const turn = (label, enabled, positions) => button(label, enabled && isConnected(), () => search(positions()));
  show('paging', !topic ? [] : [
    turn('Latest', true, () => ['']),
    turn('Newer', !isFirstPage(), () => chosen.positions.slice(0, -1)),
    turn('Older', Boolean(page?.older), () => [...chosen.positions, chosen.page.older])]);
  show('details', topic ? topicDetails() : []);
  show('warnings', topic ? topicWarnings() : latestWarnings());
  showRecords(topic || text ? page?.records ?? [] : state.records.records, whyEmpty(), !topic);
}

byId('filter').value = chosen.text;
byId('filter').oninput = () => {
  clearTimeout(typing);
  typing = setTimeout(search, 300);
};
byId('topic').onchange = () => search();
