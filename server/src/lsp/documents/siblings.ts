import { type AnalysedFile, analyseFile, relatedByContent } from '#core/workspace';
import type { RelatedFile } from './related-files';

/** Decides which files of a folder belong to a document. The analysis of each text is cached. */
export class Siblings {
  private readonly analysisCache = new Map<
    string,
    { readonly revision: RelatedFile['revision']; readonly file: AnalysedFile }
  >();

  /**
   * Returns the files that belong to the same cluster as one of `anchors`. The anchors are the analyses of the open
   * document and, if it is a scenario, of its topologies. Slightly outdated analyses are fine, because a keystroke
   * rarely changes which cluster a file describes.
   */
  belongingTo(anchors: readonly AnalysedFile[], files: readonly RelatedFile[]): RelatedFile[] {
    const analysed = files.flatMap((file) => this.analysed(file) ?? []);
    const belongingPaths = new Set(
      anchors.flatMap((anchor) => relatedByContent(anchor, analysed)).map(({ path }) => path),
    );
    return files.filter(({ path }) => belongingPaths.has(path));
  }

  keepOnly(uris: ReadonlySet<string>): void {
    for (const uri of this.analysisCache.keys()) if (!uris.has(uri)) this.analysisCache.delete(uri);
  }

  /** Returns the cached analysis of a file, or undefined if the file does not exist. */
  analysed(file: RelatedFile): AnalysedFile | undefined {
    const text = file.getText();
    if (text === undefined) return undefined;
    const cachedEntry = this.analysisCache.get(file.uri);
    if (cachedEntry?.revision === file.revision && cachedEntry.file.path === file.path)
      return cachedEntry.file;
    const analysedFile = analyseFile(file.path, text, cachedEntry?.file);
    this.analysisCache.set(file.uri, { revision: file.revision, file: analysedFile });
    return analysedFile;
  }
}
