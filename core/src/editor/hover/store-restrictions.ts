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

/** Returns a sentence for each reason, or none if the store accepts peers and leaders. Dumped Regions are ignored. */
export function storeRestrictions(
  cluster: Cluster,
  plan: Plan | undefined,
  instance: Instance,
  language: Language,
): readonly string[] {
  const described = describeCluster(cluster, plan);
  const { node, store } = described.stores.find((one) => one.node.id === instance.id) ?? {};
  if (store === undefined || node === undefined) return [];
  const { view, rules } = described;
  const explainer = new Explainer(described);
  const report = (template: Template, why: Wording): Message => message(template, { store: node.id, why });
  if (rules?.rules.every(({ labelConstraints }) => !matchesConstraints(store, labelConstraints)) === true) {
    // TiDB creates the placement rule for TiFlash with the first TiFlash replica, so a missing rule is normal.
    return node.role === 'tiflash' ? [] : [render(report(messages.noRule, ''), language)];
  }
  const { takesRegions, takesLeaders } = explainStore(view, store);
  const peers = takesRegions.map((refusal) => report(messages.noPeer, explainer.refusal(refusal).sentence));
  const known = new Set(takesRegions.map(({ code }) => code));
  const leaders = node.role === 'tikv' ? takesLeaders.filter(({ code }) => !known.has(code)) : [];
  return [
    ...peers,
    ...leaders.map((refusal) => report(messages.noLeader, explainer.refusal(refusal).sentence)),
  ].map((sentence) => render(sentence, language));
}
