/** Explains, for a hover, why PD would not place peers or leaders on a store. */

import { Explainer } from '../../answers/diagnosis/explainer';
import {
  type Language,
  type Message,
  message,
  render,
  type Template,
  tr,
  type Wording,
} from '../../base/messages/message';
import { explainStore } from '../../engines/placement/explain/explain-store';
import { matchesConstraints } from '../../engines/placement/label-constraint';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { describeCluster } from '../../model/description/describe';

const messages = {
  noPeer: tr('PD places no peer on {store}: {why}.'),
  noLeader: tr('PD sends no leader to {store}: {why}.'),
  noRule: tr('PD places no peer on {store}: no rule may use it.'),
};

/**
 * Returns a sentence for each reason why PD refuses the store, or none if the store accepts peers and leaders. Only
 * the store itself is judged, not the Regions in a dump.
 */
export function storeRestrictions(
  cluster: Cluster,
  plan: Plan | undefined,
  instance: Instance,
  language: Language,
): readonly string[] {
  const described = describeCluster(cluster, plan);
  const { node, store } = described.stores.find((candidate) => candidate.node.id === instance.id) ?? {};
  if (store === undefined || node === undefined) return [];
  const { view: pdView, rules } = described;
  const explainer = new Explainer(described);
  const storeSentence = (template: Template, why: Wording): Message =>
    message(template, { store: node.id, why });
  const matchesNoRule = rules?.rules.every(
    ({ labelConstraints }) => !matchesConstraints(store, labelConstraints),
  );
  if (matchesNoRule === true) {
    // TiDB creates the rule for TiFlash only when a table gets a TiFlash replica, so a missing rule is normal.
    return node.role === 'tiflash' ? [] : [render(storeSentence(messages.noRule, ''), language)];
  }
  // A reason that prevents both peers and leaders is reported only for peers.
  const { takesRegions: peerRefusals, takesLeaders: leaderRefusals } = explainStore(pdView, store);
  const peerSentences = peerRefusals.map((refusal) =>
    storeSentence(messages.noPeer, explainer.refusal(refusal).sentence),
  );
  const peerRefusalCodes = new Set(peerRefusals.map(({ code }) => code));
  const leaderOnlyRefusals =
    node.role === 'tikv' ? leaderRefusals.filter(({ code }) => !peerRefusalCodes.has(code)) : [];
  return [
    ...peerSentences,
    ...leaderOnlyRefusals.map((refusal) =>
      storeSentence(messages.noLeader, explainer.refusal(refusal).sentence),
    ),
  ].map((sentence) => render(sentence, language));
}
