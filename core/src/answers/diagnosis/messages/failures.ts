/** Provides the messages for the cases in which a checker of PD cannot create an operator. */

import { type Template, tr } from '../../../base/messages/message';
import type { FailureCode } from '../../../engines/placement/trace';

export const checkerFailureMessages: Readonly<Record<FailureCode, Template>> = {
  'no-store-to-add': tr('no store is suitable for the missing peer'),
  'no-store-to-replace': tr('no store can replace the one that is gone'),
  'peer-cannot-be-leader': tr('the peer may not lead there'),
  'no-new-leader': tr('no other peer may lead'),
  'leader-cannot-be-witness': tr('the leader cannot become a witness'),
  'has-peer': tr('the target has a peer already'),
  'in-joint-state': tr('the Region is in joint consensus'),
  'is-learner': tr('the peer is a learner'),
  'is-target-leader': tr('the peer has to lead, and cannot be removed'),
  'is-witness': tr('the peer is a witness already'),
  'leader-not-allowed': tr('the intended leader is not allowed to lead'),
  'mismatched-peers': tr('the peers do not fit together'),
  'no-leader': tr('the Region has no leader'),
  'no-peer': tr('there is no peer on that store'),
  'no-plan': tr('no sequence of steps leads to that placement'),
  'no-rule': tr('no rule applies to the Region'),
  'no-step': tr('nothing would change'),
  'no-valid-leader': tr('none of the resulting peers may lead'),
  'no-voter': tr('no voter would be left'),
  'no-joint-consensus': tr('a voter cannot be demoted: enable-joint-consensus is off'),
  'not-in-joint-state': tr('the Region is not in joint consensus'),
  'not-learner': tr('the peer is not a learner'),
  'not-witness': tr('the peer is not a witness'),
  'peer-without-store': tr('a peer has no store'),
  'several-leaders': tr('the rules ask for several leaders'),
  unhealthy: tr('the peer is down or pending'),
};
