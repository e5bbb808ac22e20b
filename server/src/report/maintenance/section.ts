/** Draws a maintenance in the *Failures* tab. */

import { formatIn, tr } from '#core/base';
import type { ClusterReport, MaintenanceResult } from '#core/model';
import { composeScreen, maintenanceSummary, type Summary } from '#core/present';
import { actionButton, type View } from '../links';
import { html, type Markup } from '../markup';
import { answerScreen } from '../screen/answer';
import { buttonRow } from '../screen/first-screen';
import { foldContent } from '../screen/folds';
import { stepTasks, taskList } from '../screen/tasks';
import { type ChosenStop, maintenanceControls } from './controls';
import { wavesPicture } from './picture';

const messages = {
  commands: tr('Show the commands'),
  save: tr('Save as Markdown'),
  steps: tr('The steps of all waves'),
};

/** A maintenance, and the cluster of the report that it is about. */
export interface ShownMaintenance {
  readonly report: ClusterReport;
  readonly result: MaintenanceResult;
  readonly chosen: ChosenStop;
}

export function maintenanceSection({ report, result, chosen }: ShownMaintenance, tabView: View): Markup {
  const view = { ...tabView, id: `${tabView.id}-maintenance` };
  const { language } = view;
  const summary = maintenanceSummary(result, { language, input: report.input });
  const isOfWave = ({ id }: Summary['statements'][number]) => id === 'wave';
  const steps = summary.statements.filter(isOfWave);
  const { stop, duration } = chosen.run;
  const save = actionButton(
    { kind: 'maintenance', ...(stop && { stop }), ...(duration && { duration }) },
    formatIn(language)(messages.save),
    view,
  );
  const screen = answerScreen(
    { ...summary, statements: summary.statements.filter((one) => !isOfWave(one)) },
    view,
    {
      controls: maintenanceControls(result, chosen, view),
      picture: wavesPicture(result, report, view),
      buttons:
        steps.length === 0
          ? undefined
          : buttonRow([commandsFold({ ...summary, statements: steps }, view), save]),
    },
  );
  return html`<div class="maintenance" data-stop="${stop}">${screen}</div>`;
}

/** Returns the main button, which opens the steps of all waves below its row. */
function commandsFold(summary: Summary, view: View): Markup {
  const { id, language } = view;
  const format = formatIn(language);
  const draw = () => {
    const tasks = stepTasks(composeScreen(summary, language, 'all').todo, view);
    const opened = tasks.map(({ commands, ...task }) => ({ ...task, below: commands }));
    return taskList(opened, view, format(messages.steps));
  };
  return html`<details id="${id}-commands"><summary class="act">${format(messages.commands)}</summary>${foldContent(`${id}-commands`, view, draw)}</details>`;
}
