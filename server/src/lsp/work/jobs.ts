import { alertRules } from './alerts';
import { change, difference } from './change';
import { costs, design } from './design';
import { designTab, editProblems } from './design-tab';
import { failure } from './failure';
import { editHint } from './hints/edit-hint';
import { findingCost, findingLoss } from './hints/finding-loss';
import { storeHints } from './hints/store-hints';
import { importInto } from './import';
import { lossVerdict } from './loss-verdict';
import { overlayVerdicts } from './overview/overlays';
import { overviewRows } from './overview/rows';
import { plan } from './plan';
import { proposalChanges } from './proposal/changes';
import { editForm } from './proposal/edit-form';
import { purchasePlan, savedRequest } from './proposal/purchase-plan';
import { report, savedReport } from './report';
import { maintenanceMarkdown } from './simulation/maintenance';
import { buttonChanges } from './sizing/button-changes';
import { lensEffect, sizeHover, sizeRows } from './sizing/size-rows';
import { slowRules } from './sizing/slow-rules';
import { survival } from './survival';
import { takeDowns } from './take-downs';
import { tree } from './tree';
import { verdict } from './verdict';
import { remedies, whatIf } from './what-if';

/**
 * The background jobs: all tasks of the language server that may take more than 50 ms. They run on the worker thread
 * if there is one. Each is a generator, so it can be cancelled between steps. A yielded number is the completed
 * fraction, and a yielded promise is awaited. Parameters and answers are plain data that can be posted between
 * threads.
 */
export const jobs = {
  verdict,
  survival,
  failure,
  lossVerdict,
  findingLoss,
  findingCost,
  takeDowns,
  report,
  plan,
  change,
  difference,
  editHint,
  storeHints,
  design,
  costs,
  sizeRows,
  sizeHover,
  lensEffect,
  slowRules,
  buttonChanges,
  tree,
  overviewRows,
  overlayVerdicts,
  whatIf,
  remedies,
  purchasePlan,
  savedRequest,
  designTab,
  // A page that is being saved has a job of its own, so that no answer of the tab replaces it.
  savedComparison: designTab,
  savedReport,
  editProblems,
  editForm,
  proposalChanges,
  importInto,
  alertRules,
  maintenanceMarkdown,
};

export type JobName = keyof typeof jobs;
export type JobParamsOf<W extends JobName> = Parameters<(typeof jobs)[W]>[1];
export type JobAnswerOf<W extends JobName> =
  ReturnType<(typeof jobs)[W]> extends Generator<unknown, infer Answer> ? Answer : never;
