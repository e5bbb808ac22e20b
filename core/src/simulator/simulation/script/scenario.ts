/** Resolves a scenario against its cluster into a script and findings. Both `check` and `simulate` use it. */

import type { Finding } from '../../../base/findings/finding';
import { type Message, message, tr } from '../../../base/messages/message';
import type { Place } from '../../../base/text/tree/node';
import type { Sourced } from '../../../input/cluster/source';
import { scriptCodes } from '../../../input/formats/scenario/codes';
import { scenarioCodes } from '../../../input/formats/scenario/read';
import type { DoEvent, Expectation, Scenario, ScenarioEvent } from '../../../input/formats/scenario/scenario';
import { writeMetrics } from '../../../input/formats/scenario/write-keys';
import { schemaError } from '../../../input/formats/schema/messages';
import type { Description } from '../../../model/description/describe';
import { type Layout, resolveFailure } from '../../../model/description/failures/failure-domain';
import type { Node } from '../../../model/description/nodes';
import { gcLifeKey, storeLimitKey, withSetting } from '../../../model/description/with-setting';
import { withAmount, withNodesOf } from '../../../model/description/with-stores';
import { bucketPath, isBucket } from '../../../model/results/bucket';
import { dataChangeOf, noPlannedWrites } from './data-change';
import { failureStep } from './failure';
import {
  daysMost,
  type Heal,
  nodesIn,
  type Operation,
  type Script,
  type ScriptExpectation,
  type Step,
  silences,
  usualGrowthMs,
} from './script';

const messages = {
  notDown: tr('{subject} is not down at this time, so `heal` has no effect. Check the name and the time.'),
  down: tr('{subject} is still down at this time. Bring it back with `heal` first.'),
  late: tr('This comes after `until`, so it is not simulated. Raise `until`.'),
  tooFar: tr('Without writes, at most {days} days are simulated. Lower `until`, or add `writes: plan`.'),
  needs: tr('`do: {action}` needs `{key}`.'),
  noStore: tr('{subject} is no store. `do: recover` takes the TiKV and TiFlash stores that are lost.'),
  noNode: tr('S3 is no node. Only `fail` and `heal` take `s3`.'),
  nothingNew: tr('{file} has no node that the cluster lacks.'),
};

/** A topology file that a scenario's `scaleOut` or `apply` names. */
export interface Target {
  /** The whole cluster after the file is applied. */
  readonly cluster: Description;
  /** The ids of the nodes that the file itself lists. */
  readonly listed: ReadonlySet<string>;
}

export interface Surroundings {
  /** The targets, keyed by the file name in the scenario. */
  readonly targets: ReadonlyMap<string, Target>;
  /** Returns the zero-based line of a place. */
  readonly lineOf: (place: Place) => number;
  /** True to act as if the scenario had `writes: plan`. */
  readonly writes?: boolean;
}

/** Returns the script of a scenario and its findings. The script must not be run if a finding is an error. */
export function scenarioScript(
  scenario: Scenario,
  described: Description,
  { targets, lineOf, writes = false }: Surroundings,
): { readonly script: Script; readonly findings: readonly Finding[] } {
  const start = withAmount(described, scenario.fill?.value, scenario.regions?.value);
  const cluster = [...targets.values()].reduce((all, target) => withNodesOf(all, target.cluster), start);
  const walk = new Walk(start, cluster, targets);
  const isPlanned = writes || scenario.writes?.value === 'plan';
  const noWrites = isPlanned ? noPlannedWrites(described) : undefined;
  if (noWrites !== undefined) walk.report('incomplete', scenario.writes?.at ?? scenario.place, noWrites);
  // The plan's writes begin with the scenario, so their start is its first event.
  const firstMs = isPlanned ? 0 : (scenario.events[0]?.atMs ?? 0);
  const untilMs =
    scenario.untilMs?.value ?? (isPlanned && scenario.events.length === 0 ? usualGrowthMs : undefined);
  const shifted = (ms: number, place: Place) => {
    if (untilMs !== undefined && ms > untilMs) walk.report('overlap', place, message(messages.late));
    return ms - firstMs;
  };
  const steps = scenario.events.flatMap((event): Step[] => {
    const step = walk.stepOf(event);
    return step === undefined
      ? []
      : [{ ...step, atMs: shifted(event.atMs, event.place), line: lineOf(event.place) }];
  });
  const expected = ({ place, store, ...rest }: Expectation): ScriptExpectation => ({
    ...rest,
    ...(typeof rest.at === 'number' ? { at: shifted(rest.at, place) } : {}),
    ...(rest.fromMs === undefined ? {} : { fromMs: shifted(rest.fromMs, place) }),
    line: lineOf(place),
    stores:
      store === undefined ? cluster.nodes.filter(({ role }) => role === 'tikv') : walk.nodesOf(store, place),
  });
  const script: Script = {
    start,
    cluster: { ...cluster, assumptions: walk.settings.assumptions },
    steps,
    untilMs: untilMs === undefined ? undefined : Math.max(0, untilMs - firstMs),
    expectations: scenario.expectations.map(expected),
    seed: scenario.seed,
    file: { path: scenario.path, firstMs },
    ...((isPlanned || isAboutData(scenario)) && {
      writing: {
        isPlanned,
        tables: new Set(steps.flatMap((step) => (step.kind === 'do' && step.data?.table) || [])),
      },
    }),
  };
  const days = daysMost(script);
  if ((untilMs ?? 0) > days * 86_400_000)
    walk.findings.push(
      schemaError(scenarioCodes.quantity, scenario.untilMs?.at ?? scenario.place, messages.tooFar, { days }),
    );
  return { script, findings: walk.findings };
}

/** Returns true if the events or the expectations need the data to be simulated, and not only the Regions. */
function isAboutData({ events, expectations }: Scenario): boolean {
  const isOfData = ({ action, config }: DoEvent) =>
    ['write', 'delete', 'drop', 'split', 'recover'].includes(action) ||
    config.some(({ key }) => key === gcLifeKey);
  return (
    events.some((event) => event.kind === 'do' && isOfData(event)) ||
    expectations.some(({ metric }) => writeMetrics.some(({ name }) => name === metric))
  );
}

/** Converts the events to steps in order, and tracks which nodes exist and which have failed. */
class Walk {
  readonly findings: Finding[] = [];
  /** All nodes that have joined so far, including those that were scaled in and may still be leaving. */
  private readonly joined: Set<Node>;
  private readonly scaledIn = new Set<Node>();
  private readonly failed = new Set<Node>();
  private readonly down = new Set<Node>();
  private lacksBucket = false;
  private readonly dropped = new Set<string>();

  constructor(
    start: Description,
    public settings: Description,
    private readonly targets: Surroundings['targets'],
  ) {
    this.joined = new Set(start.nodes);
  }

  stepOf(event: ScenarioEvent): Step | undefined {
    if (event.kind === 'do') return this.operation(event);
    const { value: subject, at = event.place } = event.domains;
    if (event.kind === 'heal') return this.heal(subject, at);
    const failure = failureStep(this.places, subject, event.how);
    if (!failure.ok) return this.report('unknownName', at, failure.problem);
    const { named, domains } = failure.result;
    if (this.lacksBucket && domains.every(isBucket))
      this.report('overlap', at, message(messages.down, { subject }));
    this.lacksBucket ||= domains.some(isBucket);
    this.checkUp(named, subject, at);
    for (const node of named) this.failed.add(node);
    if (silences(failure.result) && event.how.kind !== 'partition')
      for (const node of named) this.down.add(node);
    return failure.result;
  }

  /** Resolves a comma-separated list of node ids or failure domains. If one is unknown, reports it and returns no nodes. */
  nodesOf(text: string, at: Place): Node[] {
    const { places } = this;
    const nodes: Node[] = [];
    for (const part of text.split(',').map((each) => each.trim())) {
      const node = places.nodes.find(({ id, name }) => part === id || part === name);
      const named = resolveFailure(places, part);
      const isPath = part.includes('=') || part.toLowerCase() === bucketPath;
      const found = named.ok || isPath ? named : resolveFailure(places, `store=${part}`);
      if (node !== undefined) nodes.push(node);
      else if (this.namesBucket(part)) return this.report('unknownName', at, message(messages.noNode)) ?? [];
      else if (found.ok) nodes.push(...nodesIn(found.result));
      else return this.report('unknownName', at, found.problem) ?? [];
    }
    return [...new Set(nodes)];
  }

  report(kind: keyof typeof scriptCodes, at: Place, message: Message): undefined {
    this.findings.push({ ...scriptCodes[kind], message: message, at, related: [], fixes: [] });
  }

  private get places(): Layout {
    return { levels: this.settings.levels, nodes: [...this.joined] };
  }

  private get members(): Node[] {
    return [...this.joined].filter((node) => !this.scaledIn.has(node));
  }

  private namesBucket(part: string): boolean {
    const found = resolveFailure(this.places, part);
    return found.ok && found.result.some(isBucket);
  }

  private heal(subject: string, at: Place): Heal {
    const all = subject.split(',').map((part) => part.trim());
    const parts = all.filter((part) => !this.namesBucket(part));
    const hasBucket = parts.length < all.length;
    if (hasBucket && !this.lacksBucket)
      this.report('notDown', at, message(messages.notDown, { subject: bucketPath }));
    this.lacksBucket &&= !hasBucket;
    const nodes = parts.length === 0 ? [] : this.nodesOf(parts.join(','), at);
    if (nodes.length > 0) for (const part of parts) this.checkFailed(part, at);
    for (const set of [this.failed, this.down]) for (const node of nodes) set.delete(node);
    return { kind: 'heal', atMs: 0, subject, nodes, hasBucket };
  }

  private checkFailed(subject: string, at: Place): void {
    if (this.nodesOf(subject, at).some((node) => this.failed.has(node))) return;
    this.report('notDown', at, message(messages.notDown, { subject }));
  }

  private checkUp(nodes: readonly Node[], subject: string, at: Place): void {
    if (nodes.length > 0 && nodes.every((node) => this.down.has(node)))
      this.report('overlap', at, message(messages.down, { subject }));
  }

  private operation(event: DoEvent): Operation | undefined {
    const { action, store, topology, place } = event;
    const plain: Operation = {
      kind: 'do',
      atMs: 0,
      what: action,
      subject: store?.value ?? 'tikv',
      joins: [],
      leaves: [],
      nodes: [],
    };
    const lacks = (key: string) => this.report('incomplete', place, message(messages.needs, { action, key }));
    const data = dataChangeOf(event, this.settings, this.dropped);
    if (data !== undefined) {
      if ('lacks' in data) return lacks(data.lacks);
      return 'problem' in data
        ? this.report('unknownName', data.at, data.problem)
        : { ...plain, subject: event.table?.value ?? 'tikv', data };
    }
    if (action === 'set') return event.config.length === 0 ? lacks('config') : this.set(plain, event);
    if (action === 'scaleOut' || action === 'apply') {
      return topology === undefined ? lacks('topology') : this.scale(plain, topology, place);
    }
    if (store === undefined) {
      return action === 'restart'
        ? { ...plain, nodes: this.members.filter(({ role }) => role === 'tikv') }
        : lacks('store');
    }
    const nodes = this.nodesOf(store.value, store.at ?? place);
    if (action === 'restart') this.checkUp(nodes, store.value, store.at ?? place);
    if (action === 'recover') return this.recover(plain, nodes, store.at ?? place);
    if (action !== 'scaleIn') return { ...plain, nodes };
    for (const node of nodes) this.scaledIn.add(node);
    return { ...plain, leaves: nodes };
  }

  /** Returns a recovery of the stores among `named`. Other nodes of a domain are ignored. */
  private recover(plain: Operation, named: readonly Node[], at: Place): Operation {
    const nodes = this.settings.stores.flatMap(({ node }) => (named.includes(node) ? node : []));
    if (named.length > 0 && nodes.length === 0)
      this.report('unknownName', at, message(messages.noStore, { subject: plain.subject }));
    if (nodes.every((node) => this.failed.has(node))) for (const node of nodes) this.scaledIn.add(node);
    return { ...plain, nodes };
  }

  private set(plain: Operation, { config }: DoEvent): Operation {
    for (const { key, value, at } of config) {
      const changed = withSetting(this.settings, key, value);
      if (changed.ok) this.settings = changed.result;
      else this.report('badSetting', at, changed.problem);
    }
    const subject = config.map(({ key, value }) => `${key}: ${value}`).join(', ');
    return {
      ...plain,
      subject,
      settings: this.settings,
      limitsAll: config.some(({ key }) => storeLimitKey.test(key)),
    };
  }

  private scale(plain: Operation, { value: file, at }: Sourced<string>, place: Place): Operation | undefined {
    const target = this.targets.get(file);
    if (target === undefined) return undefined;
    const members = new Set(this.members);
    const wanted = new Set(target.cluster.nodes.map(({ id }) => id));
    const joins = this.settings.nodes.filter((node) => target.listed.has(node.id) && !members.has(node));
    const leaves = plain.what === 'apply' ? [...members].filter(({ id }) => !wanted.has(id)) : [];
    if (plain.what === 'scaleOut' && joins.length === 0)
      return this.report('incomplete', at ?? place, message(messages.nothingNew, { file }));
    for (const node of joins) {
      this.joined.add(node);
      this.scaledIn.delete(node);
      this.down.delete(node);
    }
    for (const node of leaves) this.scaledIn.add(node);
    const kept = [...members].filter((node) => !leaves.includes(node));
    return {
      ...plain,
      subject: file,
      joins,
      leaves,
      nodes: plain.what === 'apply' ? this.upgraded(target.cluster, kept) : [],
    };
  }

  /** Returns the nodes that a change of version restarts, in TiUP's order, and records the new version. */
  private upgraded({ version, isVersionAssumed }: Description, nodes: readonly Node[]): Node[] {
    if (isVersionAssumed || version === this.settings.version) return [];
    this.settings = { ...this.settings, version };
    return ['tiflash', 'pd', 'tikv', 'tidb'].flatMap((role) => nodes.filter((node) => node.role === role));
  }
}
