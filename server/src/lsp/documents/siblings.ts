import { type AnalysedFile, analyseFile, belonging } from '#core/workspace';
import type { CompanionFile } from './companions';

/** Decides which files of a folder belong to a document. The analysis of each text is cached. */
export class Siblings {
  private readonly read = new Map<
    string,
    { readonly revision: CompanionFile['revision']; readonly file: AnalysedFile }
  >();

  /**
   * Returns those `files` that belong to `own`, which has the document and the topologies that it names. The
   * document's previous reading is enough, because a keystroke rarely changes which cluster it describes.
   */
  of(own: readonly AnalysedFile[], files: readonly CompanionFile[]): CompanionFile[] {
    const analysed = files.flatMap((file) => this.analysed(file) ?? []);
    const theirs = new Set(own.flatMap((one) => belonging(one, analysed)).map(({ path }) => path));
    return files.filter(({ path }) => theirs.has(path));
  }

  keepOnly(uris: ReadonlySet<string>): void {
    for (const uri of this.read.keys()) if (!uris.has(uri)) this.read.delete(uri);
  }

  /** Returns the cached analysis of a file, or undefined if the file does not exist. */
  analysed(file: CompanionFile): AnalysedFile | undefined {
    const text = file.getText();
    if (text === undefined) return undefined;
    const before = this.read.get(file.uri);
    if (before?.revision === file.revision) return before.file;
    const now = analyseFile(file.path, text, before?.file);
    this.read.set(file.uri, { revision: file.revision, file: now });
    return now;
  }
}
