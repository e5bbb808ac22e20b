/** Writes the step that keeps PD's leader where the placement rules keep TiKV's leaders. */

import { message, tr } from '../../../base/messages/message';
import { leaderPrioritiesOf, leaderPriority } from '../../../model/description/placement/leader-priorities';
import { mainRulesOf } from '../../../model/description/placement/main-rules';
import type { Difference } from '../../../model/difference/difference';
import { podMovesOf } from '../../../model/difference/pod-moves';
import { pdCommand } from '../../actions/pd-ctl';
import { setLeaderPriority } from '../../actions/pd-settings';
import type { Phase, StepKind } from '../runbook';
import type { ChangeSide } from '../sides';
import { writtenRules } from '../state';
import { isTlsSwitch } from './tls';

const preferStep: StepKind = {
  title: tr('Keep PD’s leader near the leaders of TiKV'),
  before: [tr('pd-ctl member lists these members. Note any priority that you have set by hand.')],
  waitFor: tr('A member with the highest priority leads. That takes about a minute.'),
  ifSkipped: tr('Placement rules do not move PD’s leader, so every timestamp may come from far away.'),
  undo: tr('Do the same with the old values.'),
  minutes: 2,
};

const resetStep: StepKind = {
  ...preferStep,
  title: tr('Reset the leader priorities of PD'),
  waitFor: tr('pd-ctl member shows no leader_priority.'),
  ifSkipped: tr('PD’s leader stays in a location that the rules no longer prefer.'),
  minutes: 1,
};

const unknownPlace = tr(
  'PD’s leader should be near the leaders of TiKV, but the location of {names} is not certain, so no step sets a priority there. Run `pd-ctl member leader_priority NAME {priority}` for each PD member near those leaders, and give the others 0.',
);

/** Returns true if members leave PD and join again. PD keeps a priority by the member's id, so they lose theirs. */
export function membersRejoin(difference: Difference): boolean {
  const { fields, redeployed } = difference;
  const replacesPods = podMovesOf(difference).some(({ set, isReplaced }) => isReplaced && set.role === 'pd');
  return replacesPods || fields.some(isTlsSwitch) || redeployed.some(([{ role }]) => role === 'pd');
}

/** Returns the priorities by the members' ids, and the rules behind them as comparable text. */
function preferenceOf({ cluster, described }: ChangeSide) {
  const rules = cluster.placement?.ruleFiles.length ? writtenRules(cluster) : undefined;
  const priorities = new Map([...leaderPrioritiesOf(described, rules)].map(([{ id }, value]) => [id, value]));
  const places = mainRulesOf(rules).map(({ role, labelConstraints }) => [role, labelConstraints]);
  return { priorities, places: JSON.stringify(places) };
}

/** Sets the priorities that the wanted rules imply, and resets those that only today's rules imply. */
export const pdPrioritiesPhase: Phase = (runbook) => {
  const { sides, difference } = runbook;
  const [old, wanted] = [preferenceOf(sides.today), preferenceOf(sides.wanted)];
  if (old.priorities.size + wanted.priorities.size === 0) return;
  const rejoin = membersRejoin(difference);
  const members = sides.wanted.described.nodes
    .filter(({ role }) => role === 'pd')
    .map(({ id, name }) => {
      const [from, to] = [old, wanted].map(({ priorities }) =>
        priorities.has(id) ? priorities.get(id) : leaderPriority.none,
      );
      // TiDB Operator v2 generates the names of the Pods.
      return { id, name, from, to: runbook.described.kind === 'operator-v2' ? undefined : to };
    });
  const unknown = members.filter(
    ({ from, to }) => to === undefined && (from !== undefined || rejoin || old.places !== wanted.places),
  );
  if (unknown.length > 0)
    runbook.risks.push(
      message(unknownPlace, { names: runbook.names(unknown), priority: leaderPriority.besideLeaders }),
    );
  if (!rejoin && members.every(({ from, to }) => to === undefined || from === to)) return;
  // Today's priorities may never have been set, so each preferred member gets its command.
  const actions = members.flatMap(({ name, from, to }) =>
    to === undefined || (to === leaderPriority.none && from === to) ? [] : setLeaderPriority(name, to, from),
  );
  if (actions.length > 0)
    runbook.add({
      kind: members.some(({ to }) => to) ? preferStep : resetStep,
      args: {},
      commands: [...actions, pdCommand('member')],
      at: difference.placement.ruleFiles.map(({ rules }) => rules[0]?.at),
    });
};
