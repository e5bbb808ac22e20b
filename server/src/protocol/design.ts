/** The request for designs, and where a client puts the files of the chosen one. */
import type { NewFile, ReportAnswer, TopologyQuestion, WorkDone } from './requests';

/** Searches the designs for a plan. Nothing is written. The answer is null where the search is cancelled. */
export const designRequest = 'regionwise/design';

/** It has one of `uri` and `plan`. */
export interface DesignParams extends WorkDone {
  /** Of a plan that is open. */
  readonly uri?: string;
  /** The text of a plan. */
  readonly plan?: string;
  /** `tiup`, the default, or `kubernetes`. */
  readonly platform?: string;
  /**
   * With it, the page has a form of the plan's answers. These are the ones that the reader changed, by the names of their
   * controls. The page of a refused answer has the message and no designs.
   */
  readonly inputs?: Readonly<Record<string, string>>;
  /** With `inputs`: the page has the form alone, and nothing is searched. */
  readonly onlyForm?: boolean;
  /** Under it, `$/progress` brings a `DesignPage` whenever another design is found. Such a page has no files yet. */
  readonly partialResultToken?: string | number;
}

/** What `regionwise/newTopology` answers with `design`: at last either files, or what to ask `regionwise/design` for. */
export type WizardAnswer =
  | { readonly question: TopologyQuestion }
  | { readonly files: readonly NewFile[] }
  | { readonly wish: DesignParams };

export type DesignAnswer = { readonly problem: string } | DesignPage;

/** A button of the page with `data-design` chooses the design with that index. */
export interface DesignPage extends ReportAnswer {
  readonly summary: string;
  /** The recommended one first. Empty where no design meets the plan. The first file of each is its topology. */
  readonly designs: readonly {
    readonly label: string;
    readonly detail: string;
    readonly files: readonly NewFile[];
  }[];
  /** What to do once the files are written. */
  readonly next: string;
}

/** The files of a design, and what to do once they are written. */
export interface ChosenDesign {
  readonly files: readonly NewFile[];
  readonly next: string;
}

/** The design of a button. Undefined where the page does not have it. */
export function chosenDesign(page: DesignPage | undefined, index: number): ChosenDesign | undefined {
  const design = page?.designs[index];
  return page && design && { files: design.files, next: page.next };
}

/**
 * Gives the files of a design paths that overwrite nothing, relative to a folder. They belong together by their names: if one
 * is taken, all go into a new folder, `cluster` or `cluster-2` and so on. `empty` is the name of an empty file there that is to
 * become the topology.
 */
export async function withFreePaths(
  files: readonly NewFile[],
  exists: (path: string) => Promise<boolean>,
  empty?: string,
): Promise<readonly NewFile[]> {
  const areFree = async (paths: readonly string[]) => !(await Promise.all(paths.map(exists))).includes(true);
  const beside = empty === undefined ? files : renamed(files, empty);
  if (await areFree(beside.map(({ name }) => name).filter((name) => name !== empty))) return beside;
  for (let number = 1; ; number += 1) {
    const folder = number === 1 ? 'cluster' : `cluster-${number}`;
    const moved = files.map(({ name, text }) => ({ name: `${folder}/${name}`, text }));
    if (await areFree([folder, ...moved.map(({ name }) => name)])) return moved;
  }
}

/** The comments of the files name the topology and the plan too. */
function renamed(files: readonly NewFile[], topology: string): NewFile[] {
  const plan = `${topology.replace(/\.ya?ml$/i, '')}.plan.yaml`;
  const rename = (text: string) =>
    text.replaceAll(/\btopology(\.plan)?\.yaml\b/g, (_, isPlan) => (isPlan ? plan : topology));
  return files.map(({ name, text }) => ({ name: rename(name), text: rename(text) }));
}
