/** Turns a set of files into clusters. It joins each topology with its plan, dumps, policies and overlays. */

export type { Governed, InputFile } from './files';
export { filesAbout } from './files-about';
export { withJoining } from './joining';
export { isNameFor, type NameUse, namesAround, nameWithin, renamedText, sameName } from './names';
export {
  belonging,
  isDumpName,
  isLocalYaml,
  isPlanName,
  isScenarioName,
  isWorthReading,
  mayBelong,
  neighboursMost,
  neighboursOf,
  topologiesOf,
  toReadWith,
  withNeighbours,
} from './neighbours';
export { resolvePath, sameFolder } from './paths';
export { planPath } from './plans';
export { type SettingsByPath, settingsAmong, settled } from './settings';
export { unanswerable } from './unanswerable';
export { unfilled } from './unfilled';
export { unreadParts } from './unread';
export { refusingFile, unreadFiles, unreadHeadline } from './unread-files';
export { type AnalysedFile, analyseFile } from './workspace';
