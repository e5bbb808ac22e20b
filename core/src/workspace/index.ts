/** Turns a set of files into clusters. It joins each topology with its plan, dumps, policies and scale-out files. */

export { isKubectlName } from '../input/import/kubectl/file-names';
export { isFoundList } from '../input/import/kubectl/found';
export type { Governed, InputFile } from './files';
export { filesAbout, overlaySources } from './files-about';
export { withScenarioInstances } from './joining';
export { isMissingSource } from './kustomize/build/files';
export { isKustomization } from './kustomize/build/kustomization';
export { overlayNotes, overlayProblemOf } from './kustomize/doubts';
export { overlaysOf } from './kustomize/lineage';
export { isKustomizeInput, isLayerFile } from './kustomize/patches';
export { kindOf, writtenPlaces } from './kustomize/rendered-files';
export { checkedChanges } from './kustomize/written-changes';
export { type NameUse, namesAround, nameWithin, sameName } from './names';
export {
  earlierListsAmong,
  isDumpName,
  isEarlierListName,
  isHistoryName,
  isLocalYaml,
  isPlacementName,
  isPlanName,
  isScenarioName,
  isWorthReading,
  maxRelatedFiles,
  mayBelong,
  mayConcernCluster,
} from './neighbours';
export { isAnswerable, openIn, runningOf } from './open';
export { isInState, isSameName, nameOf, relativePath, resolvePath, sameFolder, withSlashes } from './paths';
export { borrowedPlanPath, planPath } from './plans';
export type { OpenedCluster } from './proposal/proposal';
export { differenceIn, type Proposal, proposalOf, withOwnPlan } from './proposal/proposal';
export { unreadHeadlines } from './record/entry';
export { ignoredValues } from './record/plan-values';
export { blockingUnreadFile, unreadFiles } from './record/record';
export { type Renaming, renamingOf } from './rename/rename';
export { nearestSetting, type SettingsByPath, settingsAmong } from './settings';
export { type FileView, type NeighbourFile, referencesIn } from './tree/file-view';
export { mayBeNeighbour } from './tree/found-files';
export {
  candidatesFor,
  layeredCandidates,
  namedTopologies,
  neighbourhoodOf,
  toReadWith,
  withNeighbours,
} from './tree/neighbourhood';
export { isOutput, roleInState } from './tree/saved-state';
export { alternativesSuffix, isSearchedFolder, namesAmong } from './tree/subfolders';
export { templateRefusal } from './unfilled';
export { unreadParts } from './unread';
export type { Workspace } from './workspace';
export { type AnalysedFile, agedTo, analyseFile, openWorkspace } from './workspace';
