// The table of consumer groups.

import {LAST_KNOWN} from './counts.js';
import {details, element, note, number, quantity, show, span, table, warning} from './dom.js';
import {contentOf, isOld, state} from './state.js';

const known = value => value < 0 ? '?' : number(value);

function lag({name, old, partitions}) {
  const counted = partitions.filter(one => one.lag >= 0);
  const sum = number(counted.reduce((total, one) => total + one.lag, 0));
  const text = counted.length === 0 ? '?'
    : counted.length < partitions.length ? `≥ ${sum} (incomplete)` : sum + (old || isOld('groups', 'topics') ? LAST_KNOWN : '');
  const uncommitted = partitions.filter(one => one.committed < 0).length;
  return details(name,
    [`${name}: ${text}`, uncommitted ? span('muted', ` · ${quantity(uncommitted, 'partition')} without a commit`) : ''],
    table(['Partition', 'Committed', 'End', 'Lag'],
      partitions.map((one, i) => [i, one.committed < 0 ? 'none' : number(one.committed), known(one.end), known(one.lag)]),
      "The topic's offsets aren't read."));
}

const row = ({name, members, topics}) => [name, members ?? '?',
  !topics ? span('warning', "unknown, since the coordinator doesn't respond")
    : topics.length ? topics.map(lag) : span('muted', 'no commit and no assigned partition')];

function content() {
  const {groups, omitted, incomplete} = state.groups;
  return [
    element('div', {class: 'scroll'}, table(['Name', 'Members', 'Lag'], groups.map(row),
      incomplete ? 'No groups are known.' : 'No groups.', groups.map(group => group.name))),
    omitted ? note(`Not shown: ${quantity(omitted, 'more group')}.`) : [],
    incomplete ? warning("Groups may be missing, since a partition of __consumer_offsets can't be read.") : []];
}

export const renderGroups = () => show('groups', contentOf(['groups', 'topics'], content));
