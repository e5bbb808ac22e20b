import { type Template, tr } from '#core/base';
import type { Origin } from '#core/input';

/** What the language server itself says; all else comes from the core. */
export const messages = {
  fixAll: tr('Apply all safe fixes of Regionwise ({count})'),
  suppress: tr('Disable {code} for this line'),
  suppressFile: tr('Disable {code} in this file'),
  openRule: tr('Explain {code}'),
  source: tr('Source'),
  ruleLink: tr('The rule, with examples'),
  inForce: tr('In force: {value} ({origin})'),
  none: tr('none'),
  baseNotOpen: tr(
    'Open “{base}” in the editor too, so that this scale-out file is checked together with its base. Until then, rules that need the whole cluster are skipped.',
  ),
  topologyNotOpen: tr('Open “{file}” in the editor too, so that this scenario is checked against it.'),
  calculated: tr('How it is calculated'),
  calculatedFor: tr('How it is calculated, for the loss of {failure}'),
  seeReport: tr('See the report'),
  changeInAll: tr('Δ {change}; in all {tag}'),
  oneChange: tr('1 change'),
  changes: tr('{count} changes'),
  badName: tr('“{name}” cannot be a name here'),
  folderTooLarge: tr(
    'The folder has more than {most} files that may name it, and not all were read: rename it where there are fewer.',
  ),
  lineElsewhere: tr('line {line} of {file}'),
  notFilledIn: tr('? Template is not filled in'),
  tooLarge: tr('? Too large to judge'),
  sizeCluster: tr('Size this cluster…'),
  size: tr('Size…'),
  createPlan: tr('Create plan…'),
  simulate: tr('Simulate…'),
  openCapacity: tr('Open the capacity report'),
  openFailures: tr('Open the failure report'),
  openReport: tr('Report'),
  newScenario: tr('New Scenario…'),
  whichDraft: tr('What happens in the scenario?'),
  noTopology: tr('A scenario needs a saved topology in its folder.'),
  playScenario: tr('Simulate this scenario'),
  whichScenario: tr('Which scenario?'),
  notFound: tr('{name} was not found.'),
  needsKey: tr('This simulation needs {key}. Set it in the plan.'),
  unknownHow: tr('“{how}” is no kind of failure. Use one of {known}.'),
  newTopology: tr('New Topology… (a few questions make a cluster)'),
  design: tr('Design…'),
  whichDesign: tr('Which design should be written?'),
  openPlan: tr('Open a plan first.'),
  costInDesign: tr('{cost} (in the cheapest new cluster for this plan)'),
  report: tr('Regionwise report'),
  more: tr('More…'),
  whichFile: tr('Which file?'),
  whichRule: tr('Which rule?'),
  noRule: tr('There is no such rule. `regionwise explain` lists them all.'),
  openTopology: tr('Open a topology first.'),
  openFirst: tr('Open its topology {path} first.'),
  saveWhole: tr('Open and save the topology of a whole cluster first.'),
  nothingToSimulate: tr(
    '{path} has no whole cluster to simulate. Add PD, TiKV and TiDB to it, or open the file of the whole cluster.',
  ),
  noResult: tr('The command was stopped before it had a result. Run it again.'),
  commandFailed: tr('The command failed. The log of the language server has the cause.'),
  noFindings: tr('The open files have no findings. Open a file that has one, or give the code of a rule.'),
  openEmpty: tr('Open an empty topology.yaml first.'),
  notCreated: tr('{path} could not be created. Check that its name is free and its folder is writable.'),
  notWritten: tr('{path} could not be written. Check that it is writable, and try again.'),
  pageWritten: tr('Open {path} to read it.'),
  noFiles: tr('This editor has no place for the page: it has no file system. Use the command line instead.'),
  outOfMemory: tr('There was not enough memory for {what}. Everything else still works.'),
  workLost: tr('Something ended the worker that was busy with {what}. Ask again, and a new one starts.'),
};

/** What the user waits for. */
export const progressTexts = {
  report: tr('Making the report'),
  change: tr('Planning the change'),
  design: tr('Searching for designs'),
  run: tr('Simulating {name}'),
  failure: tr('Simulating the failure of {fail}'),
};

/** What long work comes to, within a sentence. */
export const workTexts = {
  whatIf: tr('the what-if'),
  tree: tr('the cluster view'),
  verdict: tr('the verdict'),
  survival: tr('what the cluster survives'),
  failure: tr('the simulation'),
  report: tr('the report'),
  plan: tr('the objectives of the plan'),
  change: tr('the change plan'),
  design: tr('the search for designs'),
  costs: tr('the costs of the objectives'),
  difference: tr('the comparison with the deployed version'),
};

/** Where a value in force comes from. */
export const originTexts: Readonly<Record<Origin, Template>> = {
  file: tr('line {line}'),
  global: tr('the global section'),
  plan: tr('the plan'),
  state: tr('the state of the running cluster'),
  directive: tr('a comment in this file'),
  setting: tr('the settings'),
  default: tr('PD’s default; the file does not say'),
  derived: tr('derived from other values'),
};
