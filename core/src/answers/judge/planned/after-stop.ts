/** Computes the state of a cluster while some nodes are stopped on purpose. `stopBreachesOf` gives the marks. */

import { lazyFields, withFields } from '../../../base/collections/lazy-fields';
import { sum } from '../../../base/collections/sum';
import { spareMembers } from '../../../base/facts/majority';
import { type Message, message, tr } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import { guessedLoadIn } from '../../../model/capacity/guesses';
import { hardUsagesWithout } from '../../../model/capacity/serving-load';
import type { FailedDomain } from '../../../model/description/failures/failed-domain';
import { type FailureDomain, toFailureDomain } from '../../../model/description/failures/levels';
import type { Node } from '../../../model/description/nodes';
import type { Wave } from '../../../model/results/maintenance-result';
import { roleOf } from '../../../model/sizing/components';
import type { AfterLoss, Quorums } from '../../conditions/breaches';
import type { AfterStop } from '../../conditions/stop-breaches';
import { afterLoss, allServed, type Models } from '../after-loss';
import { lagOf, suspectStoresOf } from '../behind/lagging-peers';
import { companionLosses } from '../companions';
import { withoutEmptied } from '../copies/emptied-stores';
import { sharesOf } from '../copies/shares';
import { nodesLost } from '../damage';
import { chancesInAnyZones, rangeInAnyZones, storesInGuessedZones } from '../guessed-zones';
import type { SurvivalModel } from '../model';
import { syncTestOf } from './synchrony';
import { crowdingRemovalsOf, isUnsettled } from './unsettled';

const caughtUp = tr(
  'the replicas on {names} are up to date, although PD lists pending peers or a busy store there',
);
const settled = tr(
  'PD has finished spreading the replicas, although the stores’ counts show that it has not',
);
const notMoved = tr('PD moves no replica there from {names}, which is being removed');
const inOneZone = tr('all stopped TiKV Pods are in one zone');

/** Returns the nodes of a stop in the form that the judge takes. */
export function stopDomainOf([{ byRole }]: Models, stopped: FailedDomain): FailureDomain {
  return { ...toFailureDomain(byRole, stopped), returning: new Set(stopped.nodes) };
}

/** Returns the quorums, the service and the load without the nodes of `domain`. Equivalent stops share the result. */
export function lossByStop(models: Models, domain: FailureDomain): AfterLoss {
  const failed = [domain];
  const after = afterLoss(models, failed, [failed], true);
  const quorums = quorumsInAnyZones(models[0], domain);
  if (quorums) return withFields(after, { quorums, isGuess: undefined });
  const onlyIf =
    after.quorums.maxOffline === 0 &&
    (catchUpProviso(models, domain) ?? settledProviso(models, domain) ?? removalProviso(models, domain));
  return onlyIf ? withFields(after, { quorums: { ...after.quorums, onlyIf } }) : after;
}

/** Returns what must hold if the stop relies on rules that PD has not carried out yet. */
function settledProviso([main, otherClass]: Models, { stores }: FailureDomain): Message | undefined {
  const count = withoutEmptied(main, new Set([...main.down, ...stores])).size;
  return stores.length > 0 && count > spareMembers(main.placed) && !otherClass && isUnsettled(main)
    ? message(settled)
    : undefined;
}

/** Returns what must hold if the stopped stores can gain a majority from a store that is being emptied. */
function removalProviso(models: Models, { stores }: FailureDomain): Message | undefined {
  const sources = models.flatMap((model) => {
    const isTarget = (store: number) =>
      !model.leaving.has(store) && model.ruleParts.some(({ members, votes }) => votes && members.has(store));
    const off = [...new Set([...model.down, ...stores])];
    return stores.some(isTarget) && off.length > spareMembers(model.placed) ? crowdingRemovalsOf(model) : [];
  });
  const names = [...new Set(sources)].flatMap((store) => models[0].byRole.stores[store]?.id ?? []);
  return names.length > 0 ? message(notMoved, { names: abbreviatedList(names, 3) }) : undefined;
}

/** Returns what must hold if the stop needs a store that may be behind, as a clause that follows "if". */
function catchUpProviso(models: Models, domain: FailureDomain): Message | undefined {
  const [main] = models;
  const suspects = suspectStoresOf(main).filter((store) => !domain.stores.includes(store));
  if (suspects.length === 0 || domain.stores.length === 0) return undefined;
  const failed = [{ ...domain, stores: [...domain.stores, ...suspects].sort((a, b) => a - b) }];
  const names = abbreviatedList(
    suspects.flatMap((store) => main.byRole.stores[store]?.id ?? []),
    3,
  );
  return afterLoss(models, failed, [failed], true).quorums.maxOffline > 0
    ? message(caughtUp, { names })
    : undefined;
}

/** Returns the whole state during a stop. `loss` is `lossByStop` for its domain, or for an equivalent one. The `down` nodes are down already. */
export function afterStop(
  models: Models,
  stopped: FailedDomain,
  domain: FailureDomain,
  loss: AfterLoss,
  down: ReadonlySet<Node>,
): AfterStop {
  const [main] = models;
  const { described } = main;
  const lag = lagOf(main);
  const behindShare = lag?.offlineWithout(domain.stores) ?? 0;
  const staysInSync = syncTestOf(described);
  const { returning = new Set<Node>() } = domain;
  const roles = new Set<string>(stopped.nodes.map(({ role }) => role));
  const hasCompanion = ['ticdc', 'monitoring', 'alertmanager'].some((role) => roles.has(role));
  const off = () => ({ ...stopped, nodes: [...down, ...stopped.nodes] });
  return withFields(
    {
      loss:
        behindShare > 0
          ? withFields(loss, { quorums: { ...loss.quorums, offline: loss.quorums.offline + behindShare } })
          : loss,
      behind: behindShare > 0 ? (lag?.stores.filter((node) => !returning.has(node)) ?? []) : [],
      leavesSync: staysInSync !== undefined && !staysInSync((node) => returning.has(node) || down.has(node)),
      companions: hasCompanion
        ? companionLosses(described.nodes, [off()], true).filter(({ role }) => roles.has(role))
        : [],
    },
    lazyFields({
      unavailable: () => behindShare + offlineShareOf(models, domain, loss),
      cpu: () => cpuDuring(main, domain),
    }),
  );
}

/** Returns the fraction of all Regions without a majority. The quorums of a loss describe only its worst class of data. */
function offlineShareOf(models: Models, domain: FailureDomain, { quorums }: AfterLoss): number {
  if (models.length === 1 || quorums.offline === 0) return quorums.offline;
  const shares = models.map((model) => model.dataClass.share * lossByStop([model], domain).quorums.offline);
  return sum(shares) / sum(models.map(({ dataClass }) => dataClass.share));
}

/** Returns the quorums by counts alone, if only a guess says in which zones the stopped stores are. */
function quorumsInAnyZones(model: SurvivalModel, { stores }: FailureDomain): Quorums | undefined {
  const { byRole, down, placed } = model;
  if (stores.length === 0 || !storesInGuessedZones(model)) return undefined;
  const count = new Set([...down, ...stores]).size;
  if (count <= spareMembers(placed)) return undefined;
  const { range, harms } = rangeInAnyZones(model, count, count, 0);
  const { unavailable } = sharesOf(chancesInAnyZones(byRole.stores.length, count, placed), model);
  return {
    ...allServed,
    maxOffline: range.high,
    ...(harms ? { offline: unavailable } : { onlyIf: message(inOneZone) }),
  };
}

/** Returns the busiest CPU among the roles whose use rises. */
function cpuDuring(model: SurvivalModel, domain: FailureDomain): Wave['cpu'] {
  const { described } = model;
  const before = hardUsagesWithout(described, nodesLost(model, []).lost);
  const [busiest] = hardUsagesWithout(described, nodesLost(model, [domain]).lost, domain.returning)
    .flatMap(({ component, resource, use }) => {
      const same = before.find((one) => one.component === component && one.resource === resource);
      return resource === 'cpu' && same && use > same.use + 1e-6 ? { component, use, before: same.use } : [];
    })
    .sort((a, b) => b.use - a.use);
  return (
    busiest && {
      role: roleOf(busiest.component),
      at: busiest.use,
      before: busiest.before,
      ...(guessedLoadIn(described, 'cpu', busiest.component) && { isGuess: true }),
    }
  );
}
