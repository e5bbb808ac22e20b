import type { CancellationToken, ExecuteCommandParams } from 'vscode-languageserver';
import { translate } from '#core/base';
import { commands } from '../../protocol/requests';
import { CannotAsk } from '../commands/choose';
import { compareDeployed } from '../commands/compare-deployed';
import { createPlan } from '../commands/create-plan';
import { explainRule } from '../commands/explain-rule';
import { measureSample } from '../commands/measure-sample';
import { newScenario } from '../commands/new-scenario';
import { design, newTopology } from '../commands/new-topology';
import { planMaintenance } from '../commands/plan-maintenance';
import { runScenario } from '../commands/run-scenario';
import { showMessage } from '../commands/show-message';
import { showReport } from '../commands/show-report';
import { simulateFailure } from '../commands/simulate-failure';
import { sizeCluster } from '../commands/size-cluster';
import { messages } from '../messages';
import { type Session, sessionLanguage } from '../session';
import { applyActionEdit, applyEditCommand } from './action-commands';

type CommandHandler = (session: Session, args: readonly unknown[], token: CancellationToken) => Promise<void>;

const commandHandlers: Readonly<Record<(typeof commands)[keyof typeof commands], CommandHandler>> = {
  [commands.showReport]: showReport,
  [commands.simulateFailure]: simulateFailure,
  [commands.planMaintenance]: planMaintenance,
  [commands.playScenario]: runScenario,
  [commands.explainRule]: explainRule,
  [commands.sizeCluster]: sizeCluster,
  [commands.measureSample]: measureSample,
  [commands.createPlan]: createPlan,
  [commands.newTopology]: newTopology,
  [commands.design]: design,
  [commands.newScenario]: newScenario,
  [commands.compareDeployed]: compareDeployed,
};

/** Answers `workspace/executeCommand` for clients that do not run the commands of lenses and quick fixes themselves. */
export async function executeCommand(
  session: Session,
  { command, arguments: args = [] }: ExecuteCommandParams,
  token: CancellationToken,
): Promise<null> {
  try {
    if (isKnownCommand(command)) await commandHandlers[command](session, args, token);
    else if (command === applyEditCommand) await applyActionEdit(session, args);
  } catch (error) {
    if (error instanceof CannotAsk) {
      showMessage(session, 'warning', error.message);
      return null;
    }
    showMessage(session, 'error', translate(messages.commandFailed, sessionLanguage(session)));
    throw error;
  }
  return null;
}

function isKnownCommand(command: string): command is keyof typeof commandHandlers {
  return Object.hasOwn(commandHandlers, command);
}
