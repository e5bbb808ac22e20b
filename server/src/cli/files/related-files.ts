/** This module loads from the disk what the core's search for neighbours asks for, such as plans and dumps. */

import { readdirSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { cached, findDirectives, remembered } from '#core/base';
import { scenarioIn } from '#core/check';
import { mayBeOurs } from '#core/input';
import {
  analyseFile,
  candidatesFor,
  type FileView,
  type InputFile,
  isDumpName,
  isHistoryName,
  isInState,
  isKustomization,
  isKustomizeInput,
  isPlanName,
  isSameName,
  isScenarioName,
  isWorthReading,
  mayBeNeighbour,
  type NeighbourFile,
  neighbourhoodOf,
  planPath,
  resolvePath,
} from '#core/workspace';
import { maxBytesOf, toRelatedFile } from '../../files/input-file';
import { listedName, nodeDisk } from '../../files/node-disk';
import { readText } from '../../files/read-text';
import type { Terminal } from '../terminal';
import { absolutePath, displayPath } from './location';
import { readDump } from './state';

/** A file with its absolute path. */
export interface LocatedFile {
  readonly file: InputFile;
  readonly absolute: string;
}

/** The display path and the absolute path of a file that need not exist. */
interface Location {
  readonly path: string;
  readonly absolute: string;
}

const analysisOf = remembered(({ path, text }: InputFile) => analyseFile(path, text));

/** Finds the references without parsing a topology, which most runs then parse only once. */
const referencesOf = remembered((file: InputFile) => ({
  directives: findDirectives({ path: file.path, text: file.text, start: 0 }, []),
  scenario: scenarioIn(file),
}));

export class RelatedFileLoader implements FileView<Location> {
  /** The files read so far, by absolute path. The value is undefined if a file is missing or could not be read. */
  private readonly files: Map<string, InputFile | undefined>;
  /** The absolute paths of the files that are part of the run. */
  private readonly included: Set<string>;
  private readonly listings = new Map<string, readonly string[]>();
  private readonly locations = new Map<string, Location | undefined>();
  /** True once a file has named another by a `..` that leaves a linked folder. */
  hasLeftLink = false;
  /** The longest path, such as `../base/`, by which the search for overlays has come back to the working folder. */
  wayBack = '';

  /** `givenFiles` has the files of the run by absolute path. `withDumps` is false if `--state` names the dumps. */
  constructor(
    private readonly givenFiles: ReadonlyMap<string, InputFile>,
    private readonly withDumps: boolean,
    private readonly terminal: Terminal,
  ) {
    this.files = new Map(givenFiles);
    this.included = new Set(givenFiles.keys());
  }

  /** Returns the neighbours of `source` that are not yet part of the run. */
  async loadFor(source: LocatedFile): Promise<LocatedFile[]> {
    const main = { path: source.file.path, absolute: source.absolute };
    // A file with a plan file of its own is a topology, whatever has become of its text.
    const hasPlan = () => this.namesBeside(main).includes(planPath(basename(main.absolute)));
    const { path: mainPath, text, state } = source.file;
    if (state || !(mayBeOurs(mainPath, text) || isKustomizeInput(mainPath, text) || hasPlan())) return [];
    if (!(await this.loadCandidates(main))) return [];
    const isScenario = referencesOf(source.file).scenario !== undefined;
    const related: LocatedFile[] = [];
    // A named kustomization comes with all that it lists, so that only a file which is really missing is called so.
    const listed = (
      source.file.inSubfolder || !isKustomization(mainPath) ? [] : candidatesFor<Location>(main, this)
    ).flatMap((one) => (one.link === 'layered' ? { ...one, flags: {} } : []));
    const neighbours: NeighbourFile<Location>[] = [...neighbourhoodOf<Location>(main, this), ...listed];
    for (const { file: location, link, flags } of neighbours) {
      const { path, absolute } = location;
      const file = link === 'unsearched' ? { path, text: '' } : this.files.get(absolute);
      if (
        file === undefined ||
        this.included.has(absolute) ||
        (flags.foundAs === 'output' && !this.withDumps)
      )
        continue;
      this.included.add(absolute);
      const isOwn = link === 'named' || link === 'implied';
      const getsFindings = !isScenario && isOwn && (isPlanName(path) || isScenarioName(path));
      related.push({ file: { ...file, ...flags, ...(!getsFindings && { companion: true }) }, absolute });
    }
    // A scenario that is checked along with its topology needs its own neighbours.
    for (const scenario of related.filter(({ file }) => isScenarioName(file.path)))
      related.push(...(await this.loadFor(scenario)));
    return related;
  }

  /** Reads the candidates of a file. Returns false if none of them could add to the run. */
  private async loadCandidates(main: Location): Promise<boolean> {
    const candidates = candidatesFor<Location>(main, this);
    const unread = candidates.filter(
      ({ file, link }) => link !== 'unsearched' && !this.files.has(file.absolute),
    );
    for (const { file } of unread) this.files.set(file.absolute, await this.read(file));
    if (unread.length > 0) return this.loadCandidates(main);
    return candidates.some(({ file: { absolute }, link }) => {
      if (this.included.has(absolute)) return false;
      const file = this.files.get(absolute);
      return (
        link === 'unsearched' || (file && ((link !== 'listed' && link !== 'other') || mayBeNeighbour(file)))
      );
    });
  }

  private async read({ path, absolute }: Location): Promise<InputFile | undefined> {
    const read = await readText(nodeDisk, absolute, maxBytesOf(path));
    // Only a dump of Regions can be too large for a string, and is then read in chunks.
    const long =
      read && 'bytes' in read && isDumpName(path) ? await readDump(absolute, path, this.terminal) : undefined;
    return long && 'text' in long ? long : toRelatedFile(path, read);
  }

  loaded({ absolute }: Location): InputFile | undefined {
    return this.files.get(absolute);
  }

  locate(from: Location, name: string): Location | undefined {
    const folder = dirname(from.absolute);
    return cached(this.locations, `${folder}\0${name}`, () => {
      if (isInState(name) && !isHistoryName(name) && !this.withDumps) return undefined;
      // Most guessed names do not exist, which the listing tells without an attempt to read them.
      const [first = ''] = name.split('/');
      const names = this.namesBeside(from);
      const isListed = (one: string) => isSameName(one.replace(/\/$/, ''), first);
      if (
        /^[^.]/.test(first) &&
        !names.includes(first) &&
        !names.includes(`${first}/`) &&
        !names.some(isListed)
      )
        return undefined;
      const absolute = absolutePath(folder, name);
      this.hasLeftLink ||= absolute !== resolve(folder, name);
      const path = resolvePath(from.path, name);
      const inside = isKustomization(path) ? displayPath(absolute, this.terminal.cwd, false) : path;
      const wayBack =
        path.startsWith('../') && !inside.startsWith('../') ? path.slice(0, -inside.length) : '';
      if (wayBack.length > this.wayBack.length) this.wayBack = wayBack;
      return { path, absolute };
    });
  }

  namesBeside({ absolute }: Location): readonly string[] {
    return cached(this.listings, dirname(absolute), () => {
      try {
        return readdirSync(dirname(absolute), { withFileTypes: true }).map(listedName);
      } catch {
        return [];
      }
    });
  }

  isInNamedFolder({ absolute }: Location): boolean {
    return this.givenFiles.get(absolute)?.inFolder === true;
  }

  referencesOf({ absolute }: Location) {
    const file = this.files.get(absolute);
    return file && referencesOf(file);
  }

  analysed({ absolute }: Location) {
    const file = this.files.get(absolute);
    const isWanted = file && (this.givenFiles.has(absolute) || isWorthReading(file.path, file.text));
    return isWanted ? analysisOf(file) : undefined;
  }
}
