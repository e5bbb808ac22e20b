/** Offers simulations as code actions: of the failure that a finding makes fatal, and of the machine on a line, with its maintenance. */

import type { CodeAction, CodeActionParams } from 'vscode-languageserver';
import { absolute, formatIn, type Language, type Place, tr, translate } from '#core/base';
import { mayCostQuorum } from '#core/editor';
import { type Cluster, clusterId } from '#core/input';
import { isAnswerable } from '#core/workspace';
import type { FailurePart } from '../../protocol/failure-menu';
import { commands } from '../../protocol/requests';
import { maintenanceArguments } from '../command-links';
import { coversLine, isInvoked, rangeIn, toRange, touches } from '../convert';
import type { OpenDocument } from '../documents/document';
import { askOnce } from '../idle-answer';
import { CodeActionKind } from '../protocol-values';
import { failureParts } from '../requests/failure-parts';
import { languageOf, type Session } from '../session';

export const showWhatFails = tr('Show what fails');

/** The longest time for which the fixes wait for the worker. Its later answer is kept for the next request. */
const patienceMs = 1500;

/** Returns the action for the first finding in the range that costs a quorum. */
export async function failureAction(
  session: Session,
  document: OpenDocument,
  { range, context }: CodeActionParams,
): Promise<CodeAction[]> {
  const { findings, lines, hasSyntaxError } = session.documents.read(document);
  const suspects = findings.filter((one) => mayCostQuorum(one) && touches(toRange(one.at, lines), range));
  if (hasSyntaxError || suspects.length === 0) return [];
  const timeout = new Promise<void>((resume) => session.host.after(patienceMs, resume));
  for (const params of suspects.map(({ code, at }) => ({ code, offset: absolute(at).from }))) {
    const answer = askOnce(session, document, 'findingLoss', params).catch((error: unknown) =>
      session.log.report('findingLoss', error),
    );
    const loss = await Promise.race([answer, timeout]);
    if (loss === null) continue;
    if (!loss) break;
    const title = translate(showWhatFails, languageOf(session, document.uri));
    const command = {
      title,
      command: commands.simulateFailure,
      arguments: failureArguments(document.uri, loss.fail, loss.cluster),
    };
    const diagnostics = context.diagnostics.filter(({ code }) => code === params.code);
    return [{ title, kind: CodeActionKind.QuickFix, diagnostics, command }];
  }
  return [];
}

const simulateLoss = tr('Simulate a failure: {part}');

const maintenanceTitles = { all: tr('Plan maintenance'), one: tr('Plan maintenance: {machine}') };

/**
 * Returns the actions that fail the machine on a line, and each location around it, and the one that plans its stop.
 * They are offered only if the user asks, because every line would otherwise get a light bulb.
 */
export function machineActions(
  session: Session,
  document: OpenDocument,
  { range, context }: CodeActionParams,
): CodeAction[] {
  const { analysis, clusters, hasSyntaxError } = session.documents.read(document);
  if (!isInvoked(context) || hasSyntaxError) return [];
  const language = languageOf(session, document.uri);
  const isHere = (at: Place) => coversLine(rangeIn(document.path, at, analysis), range.start.line);
  return clusters.flatMap((cluster) => {
    // All Pods of a component share their lines, and the first stands for them.
    const instance = cluster.instances.find(({ place }) => isHere(place));
    if (instance === undefined || !isAnswerable(cluster, analysis)) return [];
    const failures = partsAround(cluster, instance.id, language).map(({ path, label }) => {
      const title = formatIn(language)(simulateLoss, { part: label });
      const args = failureArguments(document.uri, path, clusterId(cluster));
      // It is neither a fix nor a refactoring, so it has no kind.
      return { title, command: { title, command: commands.simulateFailure, arguments: args } };
    });
    const args = maintenanceArguments(document.uri, cluster, instance);
    const title = formatIn(language)(maintenanceTitles[args[1] ? 'one' : 'all'], {
      machine: instance.host?.value ?? '',
    });
    return [...failures, { title, command: { title, command: commands.planMaintenance, arguments: args } }];
  });
}

/** Returns the parts that fail with a node, the smallest first. */
function partsAround(cluster: Cluster, id: string, language: Language): FailurePart[] {
  const parts = failureParts([cluster], language).filter(({ nodes }) => nodes.includes(id));
  return parts.reverse().sort((a, b) => a.nodes.length - b.nodes.length);
}

/** Returns the arguments of the command that simulates only this failure. */
export function failureArguments(uri: string, fail: string, cluster: string): string[] {
  return [uri, fail, cluster, 'alone'];
}
