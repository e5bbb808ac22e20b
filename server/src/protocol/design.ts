/** This module defines the request for designs, and chooses the paths for the files of a design. */
import type { NewFile, ReportAnswer, TopologyQuestion, WorkDone } from './requests';

/** Searches for designs that meet a plan, and writes no files. The answer is null if the search is cancelled. */
export const designRequest = 'regionwise/design';

/** The parameters of `regionwise/design`. Exactly one of `uri` and `plan` is set. */
export interface DesignParams extends WorkDone {
  /** The URI of an open plan. */
  readonly uri?: string;
  /** The text of a plan. */
  readonly plan?: string;
  /** `tiup`, the default, or `kubernetes`. */
  readonly platform?: string;
  /**
   * The values that the user has changed in the page's form, by field name. If this is set, the page includes a form
   * for editing the plan. If a value is invalid, the page shows a message and no designs.
   */
  readonly inputs?: Readonly<Record<string, string>>;
  /** True to return only the form, without a search. It requires `inputs`. */
  readonly onlyForm?: boolean;
  /** The token under which `$/progress` sends a `DesignPage` for each design found. These pages have no files yet. */
  readonly partialResultToken?: string | number;
}

/** The parameters with which *New Topology…* opens its form. The user has yet to enter the workload. */
export const newClusterWish: DesignParams = { plan: 'workload: {}\nobjectives:\n  survive: zone\n' };

/**
 * The answer of `regionwise/newTopology` if its `design` option is set: the next question, the finished files, or the
 * parameters (`wish`) to send to `regionwise/design`.
 */
export type WizardAnswer =
  | { readonly question: TopologyQuestion }
  | { readonly files: readonly NewFile[] }
  | { readonly wish: DesignParams };

export type DesignAnswer = { readonly problem: string } | DesignPage;

/** A page of designs. A button with `data-design` selects the design with that index. */
export interface DesignPage extends ReportAnswer {
  readonly summary: string;
  /** The designs, the recommended one first. Empty if no design meets the plan. Each design's first file is its topology. */
  readonly designs: readonly {
    readonly label: string;
    readonly detail: string;
    readonly files: readonly NewFile[];
  }[];
  /** The instruction to show once the files are written. */
  readonly next: string;
}

/** The files of a design, and the instruction to show once they are written. */
export interface ChosenDesign {
  readonly files: readonly NewFile[];
  readonly next: string;
}

/** Returns the design with this index, or undefined if the page has none. */
export function chosenDesign(page: DesignPage | undefined, index: number): ChosenDesign | undefined {
  const design = page?.designs[index];
  return page && design && { files: design.files, next: page.next };
}

/**
 * Returns the files of a design with relative paths that overwrite nothing. The files refer to each other by name, so
 * if one name is taken, all move to a new folder: `cluster`, `cluster-2` and so on. `emptyFileName` names an existing
 * empty file that should become the topology.
 */
export async function withFreePaths(
  files: readonly NewFile[],
  exists: (path: string) => Promise<boolean>,
  emptyFileName?: string,
): Promise<readonly NewFile[]> {
  const areFree = async (paths: readonly string[]) => !(await Promise.all(paths.map(exists))).includes(true);
  const inSameFolder = emptyFileName === undefined ? files : withTopologyName(files, emptyFileName);
  if (await areFree(inSameFolder.map(({ name }) => name).filter((name) => name !== emptyFileName)))
    return inSameFolder;
  for (let number = 1; ; number += 1) {
    const folder = number === 1 ? 'cluster' : `cluster-${number}`;
    const moved = files.map(({ name, text }) => ({ name: `${folder}/${name}`, text }));
    if (await areFree([folder, ...moved.map(({ name }) => name)])) return moved;
  }
}

/** Renames the topology and its plan, also inside the texts, because their comments mention both names. */
function withTopologyName(files: readonly NewFile[], topologyName: string): NewFile[] {
  const planName = `${topologyName.replace(/\.ya?ml$/i, '')}.plan.yaml`;
  const rename = (text: string) =>
    text.replaceAll(/\btopology(\.plan)?\.yaml\b/g, (_, isPlan) => (isPlan ? planName : topologyName));
  return files.map(({ name, text }) => ({ name: rename(name), text: rename(text) }));
}
