/** The causes that keep replicas on a store that is leaving or down. The model of PD's checkers finds them. */

import { once, remembered } from '../../../../base/collections/remembered';
import { message, tr } from '../../../../base/messages/message';
import { engineKey } from '../../../../engines/placement/store/label';
import { absentNodes } from '../../../../model/description/absent-nodes';
import { setPdSetting } from '../../../actions/pd-settings';
import { obstaclesOfBlockedRegion } from '../../../diagnosis/advice/obstacle';
import { Explainer } from '../../../diagnosis/explainer';
import { reasonMessage } from '../../../diagnosis/messages/reasons';
import { causeOf, neverSeen, type SymptomCause, type Test } from '../cause';
import type { EvidenceOf } from '../evidence';
import { halted, hiddenPause, limitZero, snapshotSteps, snapshotsStuck } from './scheduling';

/** Returns true if labels decide which TiKV may take a replica, and not only which one PD prefers. */
function restrictsByLabels({ described }: EvidenceOf<never>): boolean {
  return described.classes
    .flatMap(({ rules }) => rules)
    .some(
      ({ isolationLevel, labelConstraints }) =>
        isolationLevel !== '' || labelConstraints.some(({ key }) => key !== engineKey),
    );
}

/** Returns the test for Regions that are stuck for one of these reasons. */
function byStuckRegions(...reasons: readonly string[]): Test<never> {
  const proofIn = remembered((evidence: EvidenceOf<never>) => {
    if (!evidence.given('labels') && restrictsByLabels(evidence)) return 'unseen';
    const { want } = evidence.stuck().find((group) => reasons.includes(group.want.reason)) ?? {};
    return (
      want && {
        text: reasonMessage(want, new Explainer(evidence.described)),
        code: want.reason,
        cure: once(() => evidence.adviceFor(obstaclesOfBlockedRegion(evidence.described, want))),
      }
    );
  });
  return (evidence) => proofIn(evidence);
}

const hasLeaderless = byStuckRegions('no-leader', 'not-reported');
const hasOnlyBusyTargets = byStuckRegions('busy', 'too-many-snapshots', 'too-many-pending-peers');

/** Sources: tikv/pd pkg/schedule/checker/replica_strategy.go, tikv/tikv#5797 and pingcap/tidb#10619. */
export const repairCauses: readonly SymptomCause[] = [
  causeOf({
    id: 'no-quorum',
    name: tr('Regions without a known leader'),
    fields: ['lastHeartbeatMs'],
    prove: (evidence, suspect) =>
      hasLeaderless(evidence, suspect) ||
      (!evidence.described.regions?.isWhole && absentNodes(evidence.described).silent.size > 1 && 'unseen'),
    look: [tr('List the Regions that have a peer down.'), 'region check down-peer'],
  }),
  causeOf({
    id: 'isolation',
    name: tr('a strict isolation-level'),
    needs: ['config', 'rules'],
    fields: ['labels'],
    prove: byStuckRegions('isolation'),
  }),
  causeOf({
    id: 'low-space',
    name: tr('too little free space'),
    needs: ['config'],
    fields: ['capacityBytes', 'availableBytes', 'regionCount'],
    prove: byStuckRegions('low-space'),
  }),
  causeOf({
    id: 'too-few-stores',
    name: tr('too few stores for the rules'),
    needs: ['rules'],
    fields: [],
    prove: byStuckRegions(
      'label-constraint',
      'fitting-have-one',
      'every-store-has-one',
      'down',
      'disconnected',
      'removing',
    ),
  }),
  limitZero('replica'),
  causeOf({
    id: 'repair-off',
    name: tr('repairs that are switched off'),
    needs: ['config'],
    fields: [],
    prove: (evidence, { store }) => {
      const { rules, view, storeById } = evidence.described;
      const state = storeById.get(store.id)?.state;
      const [key, isOn] =
        state === 'Up'
          ? ['enable-make-up-replica', view.config.schedule.enableMakeUpReplica]
          : state === 'Offline'
            ? ['enable-replace-offline-replica', view.config.schedule.enableReplaceOfflineReplica]
            : ['enable-remove-down-replica', view.config.schedule.enableRemoveDownReplica];
      // PD ignores these switches if it uses placement rules.
      return (
        rules === undefined &&
        !isOn && {
          text: message(tr('{key} is false, so PD does not replace these replicas.'), { key }),
          cure: () => evidence.step(message(tr('Switch the repairs on.')), setPdSetting(key, 'true')),
        }
      );
    },
  }),
  halted,
  causeOf({
    ...snapshotsStuck,
    fields: ['isBusy', 'pendingPeerCount'],
    prove: (evidence, suspect) => {
      const proof = hasOnlyBusyTargets(evidence, suspect);
      return typeof proof === 'object' ? { ...proof, cure: () => snapshotSteps(evidence) } : proof;
    },
  }),
  causeOf({
    id: 'still-moving',
    name: tr('replicas that are still moving'),
    isHarmless: true,
    fields: [],
    prove: neverSeen,
    look: [tr('List the stores again in ten minutes. If its `region_count` has fallen, wait.'), 'store'],
  }),
  hiddenPause('checker'),
];
