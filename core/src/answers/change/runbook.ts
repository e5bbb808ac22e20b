/**
 * Defines the runbook, which holds a change while it is being planned: the steps so far, and the state of the cluster
 * after them.
 */

import {
  type Message,
  type MessageArguments,
  message,
  type Template,
  tr,
  type Wording,
} from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import type { Place } from '../../base/text/tree/node';
import type { Instance } from '../../input/cluster/cluster';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import { withNodesOf } from '../../model/description/with-stores';
import { type Difference, ownerOf } from '../../model/difference/difference';
import type { Operation, Script } from '../../simulator/simulation/script/script';
import type { Action, ActionDamage, ClusterAccess, ClusterState, Command } from '../actions/action';
import { mysqlAsWritten } from '../actions/mysql';
import { type CommandTarget, commandTargetOf } from '../diagnosis/advice/command-target';
import type { Deployer } from './deployer';
import type { TemporaryFlaw } from './judge/flaw';
import { kubectlDeployer } from './kubectl';
import { withInterimPods } from './moving-pods/interim';
import { type DataPart, followRules, partsOf, withParts, withTiflashSize } from './parts';
import type { RefusalKind } from './refusal-kind';
import { type DeadNodes, deadNodesOf } from './running/dead-machines';
import { obstacleTo } from './running/obstacles';
import { contextsOf } from './several-clusters';
import type { Sides } from './sides';
import { startState } from './state';
import { tiupDeployer } from './tiup';

export type { RefusalKind };

/** The texts and properties that all steps of one kind share. */
export interface StepKind {
  readonly title: Template;
  /** The preconditions that the user checks before the step. */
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
  /** The minutes for running the commands, on top of the simulated time. This is our own estimate. */
  readonly minutes: number;
  /** What limits the step's speed, if the simulation does not show it. */
  readonly bottleneck?: Template;
  /** What users notice during the step, if the simulation does not show it. */
  readonly effect?: Template;
}

/** A step before it is added to the runbook. `args` fills the templates of its kind. */
export interface StepDraft {
  readonly kind: StepKind;
  readonly args: MessageArguments;
  readonly commands: readonly Command[];
  /** Other commands with the same effect. If given, the rollback undoes these instead of `commands`. */
  readonly undoneAs?: readonly Command[] | undefined;
  /** The addresses for the commands, if the step stops the PD member that they would otherwise use. */
  readonly access?: ClusterAccess | undefined;
  /** Further preconditions of the step. */
  readonly before?: readonly Message[];
  /** The operations that the simulator runs for the step. */
  readonly operations?: readonly Operation[];
  /**
   * Set if the step changes PD's configuration. With `set` the simulation continues at once, and with `apply` it
   * waits until the data has moved. With `along`, the step's own operations start with the new configuration.
   */
  readonly configures?: 'set' | 'apply' | 'along';
  /** The places in the wanted files that cause the step. */
  readonly at?: readonly (Place | undefined)[];
}

/** A step whose actions have been applied. */
export interface WrittenStep extends StepDraft {
  /** The cluster name and the addresses that the step's commands use. */
  readonly access: ClusterAccess;
  /** The actions that undo the step, in order. */
  readonly rollback: readonly Action[];
  /** What the rollback's actions cannot restore. */
  readonly destroys: readonly Message[];
  /** The entries of `destroys` that are gone for good. */
  readonly lost: readonly Message[];
  /** The other entries of `destroys`: values that the user writes down before the step and restores by hand. */
  readonly noted: readonly Message[];
  /** The owners of the data that the step deletes from a disk, such as `Grafana`. */
  readonly deletesDataOf: readonly string[];
}

/** The rollback of one step. */
export interface StepRollback {
  /** The actions that undo the step. Empty if they are refused. */
  readonly actions: readonly Action[];
  /** The reason why the actions would fail or do harm. */
  readonly refusal?: Message;
  /** The names of the values that the actions do not restore, such as a master key. */
  readonly unrestored: readonly string[];
  /** Why the old cluster cannot be restored once the step has ended. Empty if it can. */
  readonly noWayBackReasons: readonly Message[];
}

/** A refusal. Its `subject` names what is refused, such as a key or a node. */
export interface RunbookRefusal {
  readonly subject: Wording;
  readonly reason: Message;
  readonly instead: Message;
  readonly at: Place | undefined;
}

/** A function that adds the steps or the refusals for one kind of difference, if the change has that kind. */
export type Phase = (runbook: Runbook) => void;

export const allHealthy = tr(
  'All nodes that stay are Up, and no Region lacks a replica (pd-ctl region check miss-peer, down-peer).',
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
  readonly temporaryFlaws: TemporaryFlaw[] = [];
  /**
   * The data, divided into parts by placement rules. Each part tracks the rules that apply to it after the steps so
   * far.
   */
  readonly parts: readonly DataPart[];
  readonly deployer: Deployer;
  readonly start: ClusterState;
  readonly deadNodes: DeadNodes;
  /** The state after the steps written so far. */
  state: ClusterState;
  /** The state after each step. */
  readonly states: ClusterState[] = [];
  /** The rollback of each step. It is set once the steps are known to lead to the wanted cluster. */
  rollback: readonly StepRollback[] = [];
  /** Says why a step comes later than usual, if the memory of a machine requires that. */
  orderReason: Message | undefined;
  /** True if a step has made PD start moving copies and has left the waiting to a later step. */
  hasPendingMoves = false;
  /** The descriptions for the simulation: `start` has today's nodes, and `described` has the wanted nodes too. */
  private readonly scriptStart: Pick<Script, 'start' | 'described'>;
  /** The nodes that are in the cluster after the steps so far. */
  private presentNodes: Set<Node>;
  /** What the commands take from the manifests of both sides. */
  private readonly ofBothSides: Pick<ClusterAccess, 'context' | 'contexts' | 'owner'>;

  constructor(
    readonly sides: Sides,
    readonly difference: Difference,
    /** The store limit while data moves, in peers per minute. Without it, today's limits stay. */
    readonly storeLimit?: number,
  ) {
    this.parts = partsOf(sides);
    const start = withParts(withTiflashSize(sides), this.parts);
    this.deadNodes = deadNodesOf(sides.today, difference);
    this.start = startState(
      withInterimPods(withNodesOf(start, sides.wanted.described), sides.wanted.described, difference),
      difference,
      this.deadNodes,
    );
    this.state = this.start;
    this.scriptStart = { start, described: this.described };
    this.presentNodes = new Set(start.nodes);
    const owner = ownerOf(difference);
    this.ofBothSides = { ...contextsOf(difference), ...(owner && { owner }) };
    this.deployer = start.isKubernetes
      ? kubectlDeployer(this.commandTarget, difference, () => this.state)
      : tiupDeployer(this.commandTarget, difference, () => this.state);
  }

  /** The cluster with today's and the wanted nodes, and with the settings after the steps so far. */
  get described(): Description {
    return this.state.described;
  }

  set described(described: Description) {
    this.state = { ...this.state, described };
  }

  /**
   * The target of commands: a PD and a TiDB that exist at this step. It prefers nodes that stay in the cluster, and
   * avoids nodes that may be dead (`doubtful`).
   */
  get commandTarget(): CommandTarget & ClusterAccess {
    const preference = (node: Node) =>
      Number(this.sides.wanted.described.nodes.some(({ id }) => id === node.id)) -
      2 * Number(this.deadNodes.doubtful.some(({ id }) => id === node.id));
    const servers = [...this.presentNodes].filter(
      ({ id, role }) => (role === 'pd' || role === 'tidb') && !this.state.dead.has(id),
    );
    const target = commandTargetOf(
      {
        ...this.described,
        deployedAs: this.sides.today.described.deployedAs || this.sides.wanted.described.deployedAs,
        nodes: servers.sort((a, b) => preference(b) - preference(a)),
      },
      [],
    );
    // TiUP's own copy of the topology has no comments, so the login is often only in the wanted file.
    return {
      ...target,
      ...this.ofBothSides,
      sshLogin: this.difference.after.sshLogin ?? this.difference.before.sshLogin,
    };
  }

  get script(): Script {
    return {
      ...this.scriptStart,
      steps: this.steps.flatMap(({ operations = [] }) => operations),
      untilMs: undefined,
      expectations: [],
      seed: 1,
    };
  }

  /** Returns the command for a read-only SQL statement. */
  sql(query: string): string {
    return mysqlAsWritten(this.commandTarget.tidbAddress, query, false);
  }

  /**
   * Adds a step and applies its actions. A command that is a plain string only displays something, so it is not
   * applied. If an action is refused, the change is refused.
   */
  add(draft: StepDraft): void {
    const access = draft.access ?? this.commandTarget;
    const [rollback, losses]: [Action[], ActionDamage[]] = [[], []];
    const { rules } = this.described;
    const [stateBefore, refusalCount] = [this.state, this.refusals.length];
    const recordUndo = (action: Action) => {
      const undo = action.undo(this.state);
      if (!('destroys' in undo)) rollback.unshift(...undo);
      // An upgrade of several TidbClusters patches each more than once, with the same loss.
      else if (!action.isInTurn || losses.every((one) => JSON.stringify(one) !== JSON.stringify(undo)))
        losses.push(undo);
    };
    for (const action of draft.undoneAs ?? []) if (typeof action !== 'string') recordUndo(action);
    for (const action of draft.commands) {
      if (typeof action === 'string') continue;
      if (draft.undoneAs === undefined) recordUndo(action);
      const applied = action.apply(this.state);
      if ('state' in applied) this.state = applied.state;
      else {
        const kind = { ...refusedCommand, instead: applied.instead ?? refusedCommand.instead };
        this.refuse(kind, message(draft.kind.title, draft.args), { problem: applied.refusal }, draft.at?.[0]);
      }
    }
    const obstacle = obstacleTo(this, draft, stateBefore, this.presentNodes);
    if (obstacle !== undefined) {
      // An obstacle is a problem in the running cluster, such as a dead store, that prevents the step. Its refusal
      // gives better advice than the ones just added for the commands, so it replaces them.
      this.refusals.length = refusalCount;
      const { kind, subject, args } = obstacle;
      if (!this.refusals.some((refusal) => refusal.reason.template === kind.reason))
        this.refuse(kind, subject, args);
    }
    // Update the parts if the step may have changed PD's rules. Without explicit rules, placement follows PD's
    // settings, so any step that configures PD counts.
    if (draft.configures !== undefined && (rules === undefined || rules !== this.described.rules))
      followRules(this.parts, this.described, this.sides.wanted.described.unknownLabels);
    this.steps.push({
      ...draft,
      operations: this.operationsOf(draft),
      access,
      rollback,
      destroys: losses.map(({ destroys }) => destroys),
      lost: losses.flatMap(({ destroys, isNoted }) => (isNoted ? [] : destroys)),
      noted: losses.flatMap(({ destroys, isNoted }) => (isNoted ? destroys : [])),
      deletesDataOf: losses.flatMap(({ dataOf }) => dataOf ?? []),
    });
    this.states.push(this.state);
    for (const { joins, leaves } of draft.operations ?? []) {
      for (const node of joins) this.presentNodes.add(node);
      for (const node of leaves) this.presentNodes.delete(node);
    }
  }

  /** Returns what the simulator runs for a step whose actions have just been applied. */
  private operationsOf({ operations = [], configures }: StepDraft): readonly Operation[] {
    if (configures === 'along')
      return operations.map((one) => ({ ...this.configureOperation('set'), ...one }));
    return configures === undefined ? operations : [...operations, this.configureOperation(configures)];
  }

  /** Returns a function that discards everything written after this call. The function may be called repeatedly. */
  checkpoint(): () => void {
    const { state, hasPendingMoves } = this;
    const members = [...this.presentNodes];
    const lists = [this.steps, this.states, this.refusals, this.risks].map(
      (list) => [list, list.length] as const,
    );
    const parts = this.parts.map((part) => [part, part.now] as const);
    return () => {
      [this.state, this.hasPendingMoves, this.presentNodes] = [state, hasPendingMoves, new Set(members)];
      for (const [list, length] of lists) list.length = length;
      for (const [part, now] of parts) part.now = now;
    };
  }

  /** Returns the instances that are in the cluster at this step. */
  presentInstances(instances: readonly Instance[]): Instance[] {
    const ids = new Set([...this.presentNodes].map(({ id }) => id));
    return instances.filter(({ id }) => ids.has(id));
  }

  refuse({ reason, instead }: RefusalKind, subject: Wording, args: MessageArguments = {}, at?: Place): void {
    const allArgs = { subject, ...args };
    this.refusals.push({ subject, reason: message(reason, allArgs), instead: message(instead, allArgs), at });
  }

  /** Returns an operation that begins when the previous operation has ended. */
  operation(what: Operation['what'], overrides: Partial<Operation>): Operation {
    return { kind: 'do', atMs: 'next', what, subject: '', joins: [], leaves: [], nodes: [], ...overrides };
  }

  /**
   * Returns an operation that switches the simulation to the current settings and rules. With `apply` it waits until PD
   * has moved all data.
   */
  configureOperation(what: 'set' | 'apply'): Operation {
    return this.operation(what, { settings: withParts(this.described, this.parts) });
  }

  /** Returns a rolling restart of the instances that are in the cluster at this step. */
  restart(instances: readonly Instance[]): Operation[] {
    const nodes = this.nodesOf(instances).filter((node) => this.presentNodes.has(node));
    return nodes.length === 0 ? [] : [this.operation('restart', { nodes })];
  }

  nodesOf(instances: readonly Instance[]): Node[] {
    const ids = new Set(instances.map(({ id }) => id));
    return this.described.nodes.filter(({ id }) => ids.has(id));
  }

  names(nodes: readonly { readonly id: string }[]): Message {
    return abbreviatedList(nodes.map(({ id }) => id));
  }
}
