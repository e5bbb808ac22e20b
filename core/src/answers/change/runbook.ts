/** Holds a change plan while it is being written: the steps so far, and the state of the cluster after them. */

import {
  type Arguments,
  type Message,
  message,
  type Template,
  tr,
  type Wording,
} from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import type { Instance } from '../../input/cluster/cluster';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import { withNodesOf } from '../../model/description/with-stores';
import type { Operation, Script } from '../../simulator/simulation/script/script';
import type { Access, Action, ClusterState, Command, Loss } from '../actions/action';
import { mysqlAsWritten } from '../actions/mysql';
import { listed } from '../conditions/name-lists';
import { type Subject, subjectOf } from '../diagnosis/advice/subject';
import type { Deployer } from './deployer';
import type { Difference } from './difference/difference';
import type { PassingFlaw } from './judge/flaw';
import { kubectlDeployer } from './kubectl';
import { followRules, type Part, partsOf, withParts } from './parts';
import type { RefusalKind } from './refusal-kind';
import { type DeadNodes, deadNodesOf } from './running/dead-machines';
import { obstacleTo } from './running/obstacles';
import type { Sides } from './sides';
import { startState } from './state';
import { tiupDeployer } from './tiup';

export type { RefusalKind };

/** The texts and properties that all steps of one kind share. */
export interface StepKind {
  readonly title: Template;
  readonly before: readonly Template[];
  readonly waitFor: Template;
  readonly ifSkipped: Template;
  readonly undo: Template;
  /** True if the step cannot be undone. `undo` then already says what the step destroys. */
  readonly isFinal?: true;
  /** True if the step only removes what nodes have left behind, so it needs no rollback. */
  readonly isCleanUp?: true;
  /** True if all nodes are down at once, which the simulator does not model. */
  readonly stopsCluster?: true;
  /** The estimated minutes for running the commands, on top of the simulated time. This is our assumption. */
  readonly minutes: number;
  /** What takes the time, and what users notice, if the simulation does not show it. */
  readonly bottleneck?: Template;
  readonly effect?: Template;
}

export interface Draft {
  readonly kind: StepKind;
  readonly args: Arguments;
  readonly commands: readonly Command[];
  /** Other commands with the same effect. The step uses their rollback instead of its own. */
  readonly undoneAs?: readonly Command[] | undefined;
  /** Further preconditions of the step. */
  readonly before?: readonly Message[];
  /** The operations that the simulator runs for the step. */
  readonly operations?: readonly Operation[];
  /** If set, the simulated PD takes the configuration that the actions produce. `apply` also waits for the data to move. */
  readonly configures?: 'set' | 'apply';
  /** The places in the wanted files that cause the step. */
  readonly at?: readonly (Place | undefined)[];
}

/** A step whose actions have been applied. */
export interface WrittenStep extends Draft {
  readonly access: Access;
  /** The actions that undo the step, in order, and what those actions cannot restore. */
  readonly rollback: readonly Action[];
  readonly destroys: readonly Message[];
  /** The entries of `destroys` that the user cannot restore by hand either. */
  readonly lost: readonly Message[];
  /** The other entries of `destroys`: values that the user notes before the step. */
  readonly noted: readonly Message[];
  readonly deletesData: boolean;
}

/** The rollback of one step. */
export interface StepRollback {
  /** The actions that undo the step. Empty if they are refused. */
  readonly actions: readonly Action[];
  /** The reason why the actions would fail or do harm. */
  readonly refusal?: Message;
  /** The names of the values that the actions do not restore, such as a master key. */
  readonly keeps: readonly string[];
  /** The reasons why no rollback leads to the old cluster once the step has ended. Empty if a rollback does. */
  readonly ends: readonly Message[];
}

export interface RunbookRefusal {
  readonly subject: Wording;
  readonly reason: Message;
  readonly instead: Message;
  readonly at: Place | undefined;
}

/** A function that adds the steps or the refusals for one kind of difference, if the change has that kind. */
export type Phase = (book: Runbook) => void;

export const allHealthy = tr(
  'All nodes that stay are Up, and no Region lacks a copy (pd-ctl region check miss-peer, down-peer).',
);

const refusedCommand: RefusalKind = {
  reason: tr('{problem}'),
  instead: tr('Correct that first, as a change of its own, or leave this part out.'),
};

export class Runbook {
  readonly steps: WrittenStep[] = [];
  readonly refusals: RunbookRefusal[] = [];
  readonly risks: Message[] = [];
  /** The temporary flaws that remain in the best order of steps. */
  readonly passing: PassingFlaw[] = [];
  readonly parts: readonly Part[];
  readonly deployer: Deployer;
  readonly start: ClusterState;
  readonly deadNodes: DeadNodes;
  /** The state after the steps written so far. */
  state: ClusterState;
  /** The state after each step. */
  readonly states: ClusterState[] = [];
  /** The rollback of each step. It is set once the plan is proved. */
  rollback: readonly StepRollback[] = [];
  /** True if a step has made PD start moving copies and has left the waiting to a later step. */
  isMoving = false;
  private readonly first: Pick<Script, 'start' | 'cluster'>;
  private members: Set<Node>;

  constructor(
    readonly sides: Sides,
    readonly difference: Difference,
  ) {
    this.parts = partsOf(sides);
    const start = withParts(sides.today.description, this.parts);
    this.deadNodes = deadNodesOf(sides.today, difference);
    this.start = startState(withNodesOf(start, sides.wanted.description), difference, this.deadNodes);
    this.state = this.start;
    this.first = { start, cluster: this.cluster };
    this.members = new Set(start.nodes);
    this.deployer = start.isKubernetes
      ? kubectlDeployer(this.subject, difference, () => this.state)
      : tiupDeployer(this.subject, difference, () => this.state);
  }

  /** The cluster with the nodes of both sides, and with the settings after the steps so far. */
  get cluster(): Description {
    return this.state.cluster;
  }

  set cluster(cluster: Description) {
    this.state = { ...this.state, cluster };
  }

  /**
   * The target of commands: a PD and a TiDB that exist at this step. Nodes that stay are preferred over those that
   * leave.
   */
  get subject(): Subject {
    const stays = (node: Node) =>
      Number(this.sides.wanted.description.nodes.some(({ id }) => id === node.id)) -
      2 * Number(this.deadNodes.doubtful.some(({ id }) => id === node.id));
    const servers = [...this.members].filter(
      ({ id, role }) => (role === 'pd' || role === 'tidb') && !this.state.dead.has(id),
    );
    return subjectOf(
      {
        ...this.cluster,
        deployedAs: this.sides.today.description.deployedAs || this.sides.wanted.description.deployedAs,
        nodes: servers.sort((a, b) => stays(b) - stays(a)),
      },
      [],
    );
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

  /** Returns the command for a read-only SQL statement. */
  sql(query: string): string {
    return mysqlAsWritten(this.subject.tidbAddress, query, false);
  }

  /** Adds a step and applies its actions. If an action is refused, the plan is refused. */
  add(draft: Draft): void {
    const access = this.subject;
    const [rollback, losses]: [Action[], Loss[]] = [[], []];
    const { rules } = this.cluster;
    const [before, refused] = [this.state, this.refusals.length];
    const noteUndo = (action: Action) => {
      const undo = action.undo(this.state);
      if ('destroys' in undo) losses.push(undo);
      else rollback.unshift(...undo);
    };
    for (const action of draft.undoneAs ?? []) if (typeof action !== 'string') noteUndo(action);
    for (const action of draft.commands) {
      if (typeof action === 'string') continue;
      if (draft.undoneAs === undefined) noteUndo(action);
      const applied = action.apply(this.state);
      if ('state' in applied) this.state = applied.state;
      else {
        const kind = { ...refusedCommand, instead: applied.instead ?? refusedCommand.instead };
        this.refuse(kind, message(draft.kind.title, draft.args), { problem: applied.refusal }, draft.at?.[0]);
      }
    }
    const obstacle = obstacleTo(this, draft, before, this.members);
    if (obstacle !== undefined) {
      // The obstacle gives better advice than the commands' refusals for the same cause, so it replaces them.
      this.refusals.length = refused;
      const { kind, subject, args } = obstacle;
      if (!this.refusals.some((one) => one.reason.template === kind.reason)) this.refuse(kind, subject, args);
    }
    if (draft.configures !== undefined && (rules === undefined || rules !== this.cluster.rules))
      followRules(this.parts, this.cluster, this.sides.wanted.description.unknownLabels);
    const operations = [
      ...(draft.operations ?? []),
      ...(draft.configures === undefined ? [] : [this.configured(draft.configures)]),
    ];
    this.steps.push({
      ...draft,
      operations,
      access,
      rollback,
      destroys: losses.map(({ destroys }) => destroys),
      lost: losses.flatMap(({ destroys, isNoted }) => (isNoted ? [] : destroys)),
      noted: losses.flatMap(({ destroys, isNoted }) => (isNoted ? destroys : [])),
      deletesData: losses.some(({ isData }) => isData),
    });
    this.states.push(this.state);
    for (const { joins, leaves } of draft.operations ?? []) {
      for (const node of joins) this.members.add(node);
      for (const node of leaves) this.members.delete(node);
    }
  }

  /** Returns a function that discards everything written after this call. The function may be called repeatedly. */
  checkpoint(): () => void {
    const { state, isMoving } = this;
    const members = [...this.members];
    const lists = [this.steps, this.states, this.refusals, this.risks].map(
      (all) => [all, all.length] as const,
    );
    const parts = this.parts.map((part) => [part, part.now] as const);
    return () => {
      [this.state, this.isMoving, this.members] = [state, isMoving, new Set(members)];
      for (const [all, length] of lists) all.length = length;
      for (const [part, now] of parts) part.now = now;
    };
  }

  /** Returns the instances that are in the cluster at this step. */
  present(instances: readonly Instance[]): Instance[] {
    const ids = new Set([...this.members].map(({ id }) => id));
    return instances.filter(({ id }) => ids.has(id));
  }

  refuse({ reason, instead }: RefusalKind, subject: Wording, args: Arguments = {}, at?: Place): void {
    const all = { subject, ...args };
    this.refusals.push({ subject, reason: message(reason, all), instead: message(instead, all), at });
  }

  /** Returns an operation that begins when the previous operation has ended. */
  operation(what: Operation['what'], more: Partial<Operation>): Operation {
    return { kind: 'do', atMs: 'next', what, subject: '', joins: [], leaves: [], nodes: [], ...more };
  }

  /** Returns an operation that puts `cluster` and `parts` in force. With `apply` it waits until PD has moved all data. */
  configured(what: 'set' | 'apply'): Operation {
    return this.operation(what, { settings: withParts(this.cluster, this.parts) });
  }

  /** Returns a rolling restart of the instances that are in the cluster at this step. */
  restart(instances: readonly Instance[]): Operation[] {
    const nodes = this.nodesOf(instances).filter((node) => this.members.has(node));
    return nodes.length === 0 ? [] : [this.operation('restart', { nodes })];
  }

  nodesOf(instances: readonly Instance[]): Node[] {
    const ids = new Set(instances.map(({ id }) => id));
    return this.cluster.nodes.filter(({ id }) => ids.has(id));
  }

  names(named: readonly { readonly id: string }[]): Message {
    return listed(named.map(({ id }) => id));
  }
}
