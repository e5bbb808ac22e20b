/** A change plan while it is written: the steps so far, and the cluster that they leave. */

import {
  type Arguments,
  type Language,
  type Message,
  message,
  type Template,
} from '../../base/messages/message';
import type { Place } from '../../base/text/node';
import type { Instance } from '../../input/cluster/cluster';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import { withNodesOf } from '../../model/description/with-stores';
import type { Operation, Script } from '../../simulator/play/script/script';
import { mysqlAsWritten } from '../diagnosis/advice/mysql';
import { pdCtlOf } from '../diagnosis/advice/pd-ctl';
import { type Subject, subjectOf } from '../diagnosis/advice/subject';
import { listed } from '../survive/say';
import type { Deployer } from './deployer';
import type { Difference } from './difference/difference';
import { kubectlDeployer } from './kubectl';
import { type Part, partsOf, withParts } from './parts';
import type { Sides } from './sides';
import { tiupDeployer } from './tiup';

/** What every step of one kind says. */
export interface StepKind {
  readonly title: Template;
  readonly before: readonly Template[];
  readonly waitFor: Template;
  readonly ifSkipped: Template;
  readonly undo: Template;
  /** For its commands, besides what is played. Our assumption. */
  readonly minutes: number;
  /** What takes the time, and what users notice, where the play does not show it. */
  readonly bottleneck?: Template;
  readonly effect?: Template;
}

export interface Draft {
  readonly kind: StepKind;
  readonly args: Arguments;
  readonly commands: readonly string[];
  /** Further things that must hold before. */
  readonly before?: readonly Message[];
  /** What the simulator plays for it. */
  readonly operations?: readonly Operation[];
  /** In the wanted files. */
  readonly at?: readonly (Place | undefined)[];
}

export interface RefusalKind {
  readonly reason: Template;
  readonly instead: Template;
}

export interface Refusal {
  readonly subject: string;
  readonly reason: Message;
  readonly instead: Message;
  readonly at: Place | undefined;
}

/** Adds the steps or the refusals for one kind of difference, if there is any. */
export type Phase = (book: Runbook) => void;

export const allHealthy: Template = {
  en: 'All nodes that stay are Up, and no Region lacks a copy (pd-ctl region check miss-peer, down-peer).',
  'zh-cn': '所有保留的节点均为 Up，且没有 Region 缺副本（pd-ctl region check miss-peer、down-peer）。',
};

export class Runbook {
  readonly steps: Draft[] = [];
  readonly refusals: Refusal[] = [];
  readonly risks: Message[] = [];
  readonly parts: readonly Part[];
  readonly deployer: Deployer;
  /** With all nodes of both sides, and the settings after the steps so far. */
  cluster: Description;
  /** A step has started PD moving copies, and left the waiting to a later one. */
  isMoving = false;
  private readonly first: Pick<Script, 'start' | 'cluster'>;
  private readonly members: Set<Node>;

  constructor(
    readonly sides: Sides,
    readonly difference: Difference,
    readonly language: Language,
  ) {
    this.parts = partsOf(sides);
    const start = withParts(sides.today.description, this.parts);
    this.cluster = withNodesOf(start, sides.wanted.description);
    this.first = { start, cluster: this.cluster };
    this.members = new Set(start.nodes);
    this.deployer = (start.isKubernetes ? kubectlDeployer : tiupDeployer)(this.subject, difference);
  }

  /** Commands go to a PD and a TiDB that are there at this step, the newest first: old ones may be about to leave. */
  get subject(): Subject {
    const stays = (node: Node) =>
      Number(this.sides.wanted.description.nodes.some(({ id }) => id === node.id));
    const servers = [...this.members].filter(({ role }) => role === 'pd' || role === 'tidb');
    return subjectOf({ ...this.cluster, nodes: servers.sort((a, b) => stays(b) - stays(a)) }, []);
  }

  get script(): Script {
    return {
      ...this.first,
      steps: this.steps.flatMap(({ operations = [] }) => operations),
      untilMs: undefined,
      expectations: [],
      seed: 1,
    };
  }

  pdCtl(command: string): string {
    return pdCtlOf(this.subject)(command);
  }

  /** `table`: the one that the statement names; without its database the command asks for that. */
  sql(statement: string, table = '.'): string {
    return mysqlAsWritten(this.subject.tidbAddress, statement, !table.includes('.'));
  }

  add(draft: Draft): void {
    this.steps.push(draft);
    for (const { joins, leaves } of draft.operations ?? []) {
      for (const node of joins) this.members.add(node);
      for (const node of leaves) this.members.delete(node);
    }
  }

  refuse({ reason, instead }: RefusalKind, subject: string, args: Arguments = {}, at?: Place): void {
    const all = { subject, ...args };
    this.refusals.push({ subject, reason: message(reason, all), instead: message(instead, all), at });
  }

  /** An operation that begins when the one before it has ended. */
  operation(what: Operation['what'], more: Partial<Operation>): Operation {
    return { kind: 'do', atMs: 'next', what, subject: '', joins: [], leaves: [], nodes: [], ...more };
  }

  /** Puts `cluster` and `parts` in force. With `apply` the step waits until PD has moved all that follows from it. */
  configured(what: 'set' | 'apply'): Operation {
    return this.operation(what, { settings: withParts(this.cluster, this.parts) });
  }

  /** A rolling restart of those among the instances that are there at this step. */
  restart(instances: readonly Instance[]): Operation[] {
    const nodes = this.nodesOf(instances).filter((node) => this.members.has(node));
    return nodes.length === 0 ? [] : [this.operation('restart', { nodes })];
  }

  nodesOf(instances: readonly Instance[]): Node[] {
    const ids = new Set(instances.map(({ id }) => id));
    return this.cluster.nodes.filter(({ id }) => ids.has(id));
  }

  names(named: readonly { readonly id: string }[]): string {
    return listed(
      named.map(({ id }) => id),
      this.language,
    );
  }
}

/** A name in SQL: `db.table` with each part in backticks. */
export function sqlName(name: string): string {
  return name
    .split('.')
    .map((part) => `\`${part.replaceAll('`', '``')}\``)
    .join('.');
}
