// The numbers of records.

import {number} from './dom.js';
import {isOld, state} from './state.js';

export const LAST_KNOWN = ' (last known)';

export const countOf = topic => Object.hasOwn(state.counts, topic) ? state.counts[topic] : undefined;

/** Returns the number of records of a topic as text. */
export function countText(topic) {
  const count = countOf(topic);
  if (!count) return '?';
  return (count.exact ? '' : '≤ ') + number(count.records) + (count.old || isOld('topics', 'counts') ? LAST_KNOWN : '');
}
