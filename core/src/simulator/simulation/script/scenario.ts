/**
 * Resolves a scenario against its cluster. The result is a script, in which all names are resolved to nodes, and a list
 * of findings. The `check` and `simulate` commands both use it. In this file, a `subject` is the text that names what
 * an event acts on, such as `zone=z1`, and "bucket" means TiFlash's S3 storage.
 */

import type { Finding } from '../../../base/findings/finding';
import { type Message, message, tr } from '../../../base/messages/message';
import type { Place } from '../../../base/text/tree/node';
import type { Sourced } from '../../../input/cluster/source';
import { gcLifeVariable } from '../../../input/config/counted-variables';
import { scenarioTopologyCodes } from '../../../input/formats/scenario/codes';
import { scenarioCodes } from '../../../input/formats/scenario/read';
import type {
  DoEvent,
  Expectation,
  FailureMode,
  Scenario,
  ScenarioEvent,
} from '../../../input/formats/scenario/scenario';
import { writeMetrics } from '../../../input/formats/scenario/write-keys';
import { schemaError } from '../../../input/formats/schema/messages';
import { withAssumedData } from '../../../model/capacity/losses/assumed-fill';
import type { Description } from '../../../model/description/describe';
import { resolveFailure } from '../../../model/description/failures/failure-domain';
import { type LinkedLayout, linkPath, linksIn } from '../../../model/description/failures/partitions';
import type { Node } from '../../../model/description/nodes';
import { storeLimitKey, withSetting } from '../../../model/description/settings/with-setting';
import { withDataAmount, withNodesOf } from '../../../model/description/with-stores';
import { goesDownWhenFull } from '../../../model/disks/account/limits';
import { bucketPath, isBucket } from '../../../model/results/bucket';
import { keysSetBy, unappliedDifferences, withReplicationOf } from './applied-settings';
import { CutLinks } from './cut-links';
import { dataChangeOf, noPlannedWrites } from './data-change';
import { failureStep, linkOnlyCut } from './failure';
import {
  defaultGrowthMs,
  type Heal,
  maxSimulatedDays,
  nodesIn,
  type Operation,
  type Script,
  type ScriptExpectation,
  type ScriptStep,
  silences,
} from './script';

const messages = {
  notDown: tr('{subject} is not down at this time, so `heal` has no effect. Check the name and the time.'),
  down: tr('{subject} is still down at this time. Bring it back with `heal` first.'),
  late: tr('This comes after `until`, so it is not simulated. Raise `until`.'),
  tooFar: tr('Without writes, at most {days} days are simulated. Lower `until`, or add `writes: plan`.'),
  needs: tr('`do: {action}` needs `{key}`.'),
  noStore: tr('{subject} is not a store. `do: recover` takes the TiKV and TiFlash stores that are lost.'),
  noNode: tr('S3 is not a node. Only `fail` and `heal` take `s3`.'),
  nothingNew: tr('{file} has no node that the cluster lacks.'),
};

/** A topology file that a scenario's `scaleOut` or `apply` names. */
export interface TargetTopology {
  /** The whole cluster after the file is applied. */
  readonly described: Description;
  /** The ids of the nodes that the file itself lists. */
  readonly listed: ReadonlySet<string>;
}

export interface ScenarioContext {
  /** The targets, keyed by the file name in the scenario. */
  readonly targets: ReadonlyMap<string, TargetTopology>;
  /** Returns the zero-based line of a place. */
  readonly lineOf: (place: Place) => number;
  /** True to act as if the scenario had `writes: plan`. */
  readonly writes?: boolean | undefined;
  /** True if the caller replaces `until`, so that no event is reported as too late. */
  readonly hasOwnEnd?: boolean;
}

/** Returns the script of a scenario and its findings. The script must not be run if a finding is an error. */
export function scenarioScript(
  scenario: Scenario,
  today: Description,
  { targets, lineOf, writes = false, hasOwnEnd = false }: ScenarioContext,
): { readonly script: Script; readonly findings: readonly Finding[] } {
  const start = withDataAmount(withAssumedData(today), scenario.fill?.value, scenario.regions?.value);
  const described = [...targets.values()].reduce(
    (merged, target) => withNodesOf(merged, target.described),
    start,
  );
  const resolver = new EventResolver(start, described, targets, keysSetBy(scenario));
  const usesPlanWrites = writes || scenario.writes?.value === 'plan';
  const planWritesProblem = usesPlanWrites ? noPlannedWrites(today) : undefined;
  if (planWritesProblem !== undefined)
    resolver.report('incomplete', scenario.writes?.at ?? scenario.place, planWritesProblem);
  // A script counts its times from the first event. If the plan's writes are simulated, the times are not shifted,
  // because those writes begin at time 0.
  const firstMs = usesPlanWrites ? 0 : (scenario.events[0]?.atMs ?? 0);
  const untilMs =
    scenario.untilMs?.value ?? (usesPlanWrites && scenario.events.length === 0 ? defaultGrowthMs : undefined);
  const toScriptMs = (ms: number, place: Place) => {
    if (untilMs !== undefined && ms > untilMs && !hasOwnEnd)
      resolver.report('overlap', place, message(messages.late));
    return ms - firstMs;
  };
  const steps = scenario.events.flatMap((event): ScriptStep[] => {
    const own = resolver.stepsOf(event);
    const atMs = own.length === 0 ? 0 : toScriptMs(event.atMs, event.place);
    return own.map((step) => ({ ...step, atMs, line: lineOf(event.place) }));
  });
  const resolveExpectation = ({ place, store, ...rest }: Expectation): ScriptExpectation => ({
    ...rest,
    ...(typeof rest.at === 'number' ? { at: toScriptMs(rest.at, place) } : {}),
    ...(rest.fromMs === undefined ? {} : { fromMs: toScriptMs(rest.fromMs, place) }),
    line: lineOf(place),
    stores:
      store === undefined
        ? described.nodes.filter(({ role }) => role === 'tikv')
        : resolver.nodesOf(store, place),
  });
  const script: Script = {
    start,
    described: { ...described, assumptions: resolver.currentCluster.assumptions },
    steps,
    untilMs: untilMs === undefined ? undefined : Math.max(0, untilMs - firstMs),
    expectations: scenario.expectations.map(resolveExpectation),
    seed: scenario.seed,
    file: { path: scenario.path, firstMs },
    ...((usesPlanWrites || isAboutData(scenario)) && {
      writing: {
        isPlanned: usesPlanWrites,
        tables: new Set(steps.flatMap((step) => (step.kind === 'do' && step.data?.table) || [])),
      },
    }),
  };
  const maxDays = maxSimulatedDays(script);
  if ((untilMs ?? 0) > maxDays * 86_400_000)
    resolver.findings.push(
      schemaError(scenarioCodes.quantity, scenario.untilMs?.at ?? scenario.place, messages.tooFar, {
        days: maxDays,
      }),
    );
  return { script, findings: resolver.findings };
}

/** Returns true if the events or the expectations need the data to be simulated, and not only the Regions. */
function isAboutData({ events, expectations }: Scenario): boolean {
  const affectsData = ({ action, config }: DoEvent) =>
    ['write', 'delete', 'drop', 'split', 'recover'].includes(action) ||
    config.some(({ key }) => key === gcLifeVariable);
  return (
    events.some((event) => event.kind === 'do' && affectsData(event)) ||
    expectations.some(({ metric }) => writeMetrics.some(({ name }) => name === metric))
  );
}

/** Converts the events to steps in order, and tracks which nodes exist and which have failed. */
class EventResolver {
  readonly findings: Finding[] = [];
  /** All nodes that have joined so far, including those that were scaled in and may still be leaving. */
  private readonly joined: Set<Node>;
  private readonly scaledIn = new Set<Node>();
  /** The nodes with a failure of any kind that is not healed yet. */
  private readonly failed = new Set<Node>();
  /** The failed nodes that do not respond at all, unlike those with a slow disk or behind a partition. */
  private readonly down = new Set<Node>();
  private isBucketDown = false;
  private readonly cutLinks = new CutLinks();
  /** The names of the dropped tables. */
  private readonly dropped = new Set<string>();
  /** The cluster of the last `apply`, or else the one at the start. */
  private lastTopology: Description;

  constructor(
    private readonly start: Description,
    /**
     * The cluster with the settings and the version that the events so far have produced. It already has the nodes of
     * all targets.
     */
    public currentCluster: Description,
    private readonly targets: ScenarioContext['targets'],
    /** The keys of all `do: set` events. */
    private readonly setKeys: ReadonlySet<string>,
  ) {
    this.joined = new Set(start.nodes);
    this.lastTopology = start;
  }

  stepsOf(event: ScenarioEvent): ScriptStep[] {
    if (event.kind === 'do') return [this.operation(event) ?? []].flat();
    const { value: subject, at = event.place } = event.domains;
    const parts = linksIn(this.currentLayout, subject);
    if (!parts.ok) return this.report('unknownName', at, parts.problem) ?? [];
    const { links, rest } = parts.result;
    const isHeal = event.kind === 'heal';
    for (const link of links.filter((one) => this.cutLinks.has(one) !== isHeal))
      this.report(
        isHeal ? 'notDown' : 'overlap',
        at,
        message(isHeal ? messages.notDown : messages.down, { subject: linkPath(link) }),
      );
    const linkSteps = this.cutLinks[isHeal ? 'mend' : 'cut'](this.currentLayout, links);
    if (links.length === 0 || rest.trim() !== '')
      return [isHeal ? this.heal(rest, at) : (this.fail(rest, event.how, at) ?? []), linkSteps].flat();
    if (!isHeal && event.how.kind !== 'crash' && event.how.kind !== 'partition')
      this.report('incomplete', at, message(linkOnlyCut));
    return linkSteps;
  }

  private fail(subject: string, how: FailureMode, at: Place): ScriptStep | undefined {
    const failure = failureStep(this.currentLayout, subject, how, goesDownWhenFull(this.currentCluster));
    if (!failure.ok) return this.report('unknownName', at, failure.problem);
    const { named: namedNodes, domains } = failure.result;
    if (this.isBucketDown && domains.every(isBucket))
      this.report('overlap', at, message(messages.down, { subject }));
    this.isBucketDown ||= domains.some(isBucket);
    this.checkUp(namedNodes, subject, at);
    for (const node of namedNodes) this.failed.add(node);
    // `silences` is true if the rest of the cluster receives nothing from the failed nodes.
    if (silences(failure.result) && how.kind !== 'partition')
      for (const node of namedNodes) this.down.add(node);
    return failure.result;
  }

  /**
   * Resolves a comma-separated list of node ids or failure domains. If a name is unknown, reports it and returns no
   * nodes.
   */
  nodesOf(text: string, at: Place): Node[] {
    const { currentLayout: layout } = this;
    const nodes: Node[] = [];
    for (const part of text.split(',').map((each) => each.trim())) {
      const node = layout.nodes.find(({ id, name }) => part === id || part === name);
      const asDomain = resolveFailure(layout, part);
      const isPath = part.includes('=') || part.toLowerCase() === bucketPath;
      // A name that is not a failure domain may be the bare address of a store.
      const resolved = asDomain.ok || isPath ? asDomain : resolveFailure(layout, `store=${part}`);
      if (node !== undefined) nodes.push(node);
      else if (this.namesBucket(part)) return this.report('unknownName', at, message(messages.noNode)) ?? [];
      else if (resolved.ok) nodes.push(...nodesIn(resolved.result));
      else return this.report('unknownName', at, resolved.problem) ?? [];
    }
    return [...new Set(nodes)];
  }

  report(kind: keyof typeof scenarioTopologyCodes, at: Place, message: Message): undefined {
    this.findings.push({ ...scenarioTopologyCodes[kind], message, at, related: [], fixes: [] });
  }

  /** The levels and the nodes so far, against which the names in an event are resolved. */
  private get currentLayout(): LinkedLayout {
    return { levels: this.currentCluster.levels, nodes: [...this.joined], network: this.start.network };
  }

  private get members(): Node[] {
    return [...this.joined].filter((node) => !this.scaledIn.has(node));
  }

  private namesBucket(part: string): boolean {
    const found = resolveFailure(this.currentLayout, part);
    return found.ok && found.result.some(isBucket);
  }

  private heal(subject: string, at: Place): Heal {
    const names = subject.split(',').map((part) => part.trim());
    const nodeNames = names.filter((part) => !this.namesBucket(part));
    const healsBucket = nodeNames.length < names.length;
    if (healsBucket && !this.isBucketDown)
      this.report('notDown', at, message(messages.notDown, { subject: bucketPath }));
    this.isBucketDown &&= !healsBucket;
    const nodes = nodeNames.length === 0 ? [] : this.nodesOf(nodeNames.join(','), at);
    if (nodes.length > 0) for (const part of nodeNames) this.checkFailed(part, at);
    for (const set of [this.failed, this.down]) for (const node of nodes) set.delete(node);
    return { kind: 'heal', atMs: 0, subject, nodes, hasBucket: healsBucket };
  }

  /** Reports a `heal` of something that has not failed. */
  private checkFailed(subject: string, at: Place): void {
    if (this.nodesOf(subject, at).some((node) => this.failed.has(node))) return;
    this.report('notDown', at, message(messages.notDown, { subject }));
  }

  /** Reports an event whose nodes are all down already. */
  private checkUp(nodes: readonly Node[], subject: string, at: Place): void {
    if (nodes.length > 0 && nodes.every((node) => this.down.has(node)))
      this.report('overlap', at, message(messages.down, { subject }));
  }

  /** Returns the step for a `do` event. Returns undefined if the event cannot be resolved. */
  private operation(event: DoEvent): Operation | undefined {
    const { action, store, topology, place } = event;
    const base: Operation = {
      kind: 'do',
      atMs: 0,
      what: action,
      subject: store?.value ?? 'tikv',
      joins: [],
      leaves: [],
      nodes: [],
    };
    const reportMissing = (key: string) =>
      this.report('incomplete', place, message(messages.needs, { action, key }));
    const data = dataChangeOf(event, this.currentCluster, this.dropped);
    if (data !== undefined) {
      if ('lacks' in data) return reportMissing(data.lacks);
      return 'problem' in data
        ? this.report('unknownName', data.at, data.problem)
        : { ...base, subject: event.table?.value ?? 'tikv', data };
    }
    if (action === 'set') return event.config.length === 0 ? reportMissing('config') : this.set(base, event);
    if (action === 'scaleOut' || action === 'apply') {
      return topology === undefined ? reportMissing('topology') : this.scale(base, topology, place);
    }
    if (store === undefined) {
      return action === 'restart'
        ? { ...base, nodes: this.members.filter(({ role }) => role === 'tikv') }
        : reportMissing('store');
    }
    const nodes = this.nodesOf(store.value, store.at ?? place);
    if (action === 'restart') this.checkUp(nodes, store.value, store.at ?? place);
    if (action === 'recover') return this.recover(base, nodes, store.at ?? place);
    if (action !== 'scaleIn') return { ...base, nodes };
    for (const node of nodes) this.scaledIn.add(node);
    return { ...base, leaves: nodes };
  }

  /** Returns a recovery of the stores among `named`. Other nodes of a domain are ignored. */
  private recover(base: Operation, named: readonly Node[], at: Place): Operation {
    const nodes = this.currentCluster.stores.flatMap(({ node }) => (named.includes(node) ? node : []));
    if (named.length > 0 && nodes.length === 0)
      this.report('unknownName', at, message(messages.noStore, { subject: base.subject }));
    if (nodes.every((node) => this.failed.has(node))) for (const node of nodes) this.scaledIn.add(node);
    return { ...base, nodes };
  }

  private set(base: Operation, { config }: DoEvent): Operation {
    for (const { key, value, at } of config) {
      const changed = withSetting(this.currentCluster, key, value);
      if (changed.ok) this.currentCluster = changed.result;
      else this.report('badSetting', at, changed.problem);
    }
    const subject = config.map(({ key, value }) => `${key}: ${value}`).join(', ');
    return {
      ...base,
      subject,
      settings: this.currentCluster,
      limitsAll: config.some(({ key }) => storeLimitKey.test(key)),
    };
  }

  /** Returns the step for a `scaleOut` or an `apply` of a topology file, and records which nodes join and leave. */
  private scale(base: Operation, { value: file, at }: Sourced<string>, place: Place): Operation | undefined {
    const target = this.targets.get(file);
    if (target === undefined) return undefined;
    const members = new Set(this.members);
    const targetIds = new Set(target.described.nodes.map(({ id }) => id));
    const joins = this.currentCluster.nodes.filter(
      (node) => target.listed.has(node.id) && !members.has(node),
    );
    const leaves = base.what === 'apply' ? [...members].filter(({ id }) => !targetIds.has(id)) : [];
    if (base.what === 'scaleOut' && joins.length === 0)
      return this.report('incomplete', at ?? place, message(messages.nothingNew, { file }));
    for (const node of joins) {
      this.joined.add(node);
      this.scaledIn.delete(node);
      this.down.delete(node);
    }
    for (const node of leaves) this.scaledIn.add(node);
    const args = { file, action: base.what };
    for (const difference of unappliedDifferences(this.lastTopology, target.described, this.setKeys, args))
      this.report('notApplied', at ?? place, difference);
    const remaining = [...members].filter((node) => !leaves.includes(node));
    return {
      ...base,
      subject: file,
      joins,
      leaves,
      nodes: base.what === 'apply' ? this.applyUpgrade(target.described, remaining) : [],
      ...(base.what === 'apply' && this.applyReplication(target.described, at ?? place)),
    };
  }

  /** Puts the replication settings in force in which a topology differs from the previous one. */
  private applyReplication(topology: Description, at: Place): Pick<Operation, 'settings'> {
    const changed = withReplicationOf(this.currentCluster, this.lastTopology, topology);
    this.lastTopology = topology;
    if (!changed.ok) return this.report('badSetting', at, changed.problem) ?? {};
    if (changed.result === this.currentCluster) return {};
    this.currentCluster = changed.result;
    return { settings: changed.result };
  }

  /** Records the new version, and returns the nodes that must restart for it, in TiUP's order. */
  private applyUpgrade({ version, isVersionAssumed }: Description, nodes: readonly Node[]): Node[] {
    if (isVersionAssumed || version === this.currentCluster.version) return [];
    this.currentCluster = { ...this.currentCluster, version };
    return ['tiflash', 'pd', 'tikv', 'tidb'].flatMap((role) => nodes.filter((node) => node.role === role));
  }
}
