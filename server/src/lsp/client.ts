import type { CompletionClientCapabilities, InitializeParams } from 'vscode-languageserver';
import { type Language, languageOfTag } from '#core/base';
import type { InitializationOptions } from '../protocol/requests';
import { CompletionItemTag, InsertTextMode } from './protocol-values';

/** What the client can do, as far as an answer of ours depends on it. */
export interface Client {
  /**
   * Asks for diagnostics, and again when it is told to. One that does only the first, as Neovim 0.11, is sent them: it would not
   * learn what an edit of the plan changes in the topology.
   */
  readonly pullsDiagnostics: boolean;
  readonly refreshesCodeLenses: boolean;
  readonly refreshesInlayHints: boolean;
  readonly hasConfiguration: boolean;
  /** Tells of changed settings only to a server that asks for it. */
  readonly registersSettings: boolean;
  /** Watches files for a server that asks for it. */
  readonly watchesFiles: boolean;
  /** Also watches a folder that the server names, which may be outside the workspace. */
  readonly watchesFolders: boolean;
  /** Answers `regionwise/readFile`. */
  readonly readsFiles: boolean;
  /** Answers `regionwise/listFolder`. */
  readonly listsFolders: boolean;
  /** Runs the commands of lenses and quick fixes itself. */
  readonly runsCommands: boolean;
  /** The user did not trust the workspace at the start. */
  readonly isUntrusted: boolean;
  /** Opens a file, in itself or in the browser, when the server asks for it. */
  readonly showsDocuments: boolean;
  readonly resolvesCodeActionEdits: boolean;
  readonly hasVersionedEdits: boolean;
  /** An edit may create a file. */
  readonly createsFiles: boolean;
  readonly hasRelatedInformation: boolean;
  readonly hasHierarchicalSymbols: boolean;
  readonly completion: CompletionClient;
  /** Where the client has the pages of the rules; absent where only the published ones are to be had. */
  readonly rulePages: string | undefined;
  /** Says when folders are opened and closed. */
  readonly sendsFolders: boolean;
  readonly language: Language;
}

/** How a client wants its completion. */
export interface CompletionClient {
  readonly hasSnippets: boolean;
  /** Can replace the rest of a word, beside inserting before it. */
  readonly replacesWords: boolean;
  /** Takes one range for all items. */
  readonly sharesRange: boolean;
  /** Takes one datum for all items. */
  readonly sharesData: boolean;
  readonly adjustsIndentation: boolean;
  readonly hasTags: boolean;
  /** Shows a few words beside each label, not only beside the one that is selected. */
  readonly hasLabelDetails: boolean;
}

export function readClient(params: InitializeParams): Client {
  const { workspace, textDocument, window } = params.capabilities;
  const options = readOptions(params.initializationOptions);
  const watching = workspace?.didChangeWatchedFiles;
  return {
    pullsDiagnostics:
      textDocument?.diagnostic !== undefined && workspace?.diagnostics?.refreshSupport === true,
    refreshesCodeLenses: workspace?.codeLens?.refreshSupport === true,
    refreshesInlayHints: workspace?.inlayHint?.refreshSupport === true,
    hasConfiguration: workspace?.configuration === true,
    registersSettings: workspace?.didChangeConfiguration?.dynamicRegistration === true,
    watchesFiles: watching?.dynamicRegistration === true,
    watchesFolders: watching?.dynamicRegistration === true && watching.relativePatternSupport === true,
    readsFiles: options.readsFiles === true,
    listsFolders: options.listsFolders === true,
    runsCommands: options.runsCommands === true,
    isUntrusted: options.untrusted === true,
    showsDocuments: window?.showDocument?.support === true,
    resolvesCodeActionEdits: textDocument?.codeAction?.resolveSupport?.properties.includes('edit') === true,
    hasVersionedEdits: workspace?.workspaceEdit?.documentChanges === true,
    createsFiles: workspace?.workspaceEdit?.resourceOperations?.includes('create') === true,
    hasRelatedInformation: textDocument?.publishDiagnostics?.relatedInformation === true,
    hasHierarchicalSymbols: textDocument?.documentSymbol?.hierarchicalDocumentSymbolSupport === true,
    completion: readCompletion(textDocument?.completion),
    rulePages: options.rulePages,
    sendsFolders: workspace?.workspaceFolders === true,
    language: languageOfTag(options.language ?? params.locale),
  };
}

function readCompletion(completion: CompletionClientCapabilities | undefined): CompletionClient {
  const item = completion?.completionItem;
  return {
    hasSnippets: item?.snippetSupport === true,
    replacesWords: item?.insertReplaceSupport === true,
    sharesRange: completion?.completionList?.itemDefaults?.includes('editRange') === true,
    sharesData: completion?.completionList?.itemDefaults?.includes('data') === true,
    adjustsIndentation:
      item?.insertTextModeSupport?.valueSet.includes(InsertTextMode.adjustIndentation) === true,
    hasLabelDetails: item?.labelDetailsSupport === true,
    hasTags: item?.tagSupport?.valueSet.includes(CompletionItemTag.Deprecated) === true,
  };
}

/** The options come from outside: what has not the promised type is as if it were not there. */
function readOptions(given: unknown): InitializationOptions {
  if (typeof given !== 'object' || given === null) return {};
  const text = (name: string): string | undefined => {
    const value: unknown = Reflect.get(given, name);
    return typeof value === 'string' ? value : undefined;
  };
  const [language, rulePages] = [text('language'), text('rulePages')];
  return {
    readsFiles: Reflect.get(given, 'readsFiles') === true,
    listsFolders: Reflect.get(given, 'listsFolders') === true,
    runsCommands: Reflect.get(given, 'runsCommands') === true,
    untrusted: Reflect.get(given, 'untrusted') === true,
    ...(language === undefined ? {} : { language }),
    ...(rulePages === undefined ? {} : { rulePages }),
  };
}
