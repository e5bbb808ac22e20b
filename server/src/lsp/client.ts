import type { CompletionClientCapabilities, InitializeParams } from 'vscode-languageserver';
import { type Language, languageOfTag } from '#core/base';
import type { InitializationOptions } from '../protocol/requests';
import { CompletionItemTag, InsertTextMode } from './protocol-values';

/** The client's capabilities that affect the server's answers. */
export interface Client {
  /**
   * True if the client pulls diagnostics and supports refresh requests. A client without refresh, such as Neovim
   * 0.11, is sent diagnostics instead, because it would miss the effect of a plan's edit on the topology.
   */
  readonly pullsDiagnostics: boolean;
  readonly refreshesCodeLenses: boolean;
  readonly refreshesInlayHints: boolean;
  readonly hasConfiguration: boolean;
  /** True if the server must register to be notified of changed settings. */
  readonly registersSettings: boolean;
  /** True if the server can register file watchers. */
  readonly watchesFiles: boolean;
  /** True if a watcher can also cover a given folder, which may be outside the workspace. */
  readonly watchesFolders: boolean;
  /** True if the client answers `regionwise/readFile`. */
  readonly readsFiles: boolean;
  /** True if the client answers `regionwise/listFolder`. */
  readonly listsFolders: boolean;
  /** True if the client itself runs the commands of lenses and quick fixes. */
  readonly runsCommands: boolean;
  /** True if the workspace was not trusted when the server started. */
  readonly isUntrusted: boolean;
  /** True if the client can open a file on request, in the editor or in a browser. */
  readonly showsDocuments: boolean;
  readonly resolvesCodeActionEdits: boolean;
  readonly hasVersionedEdits: boolean;
  /** True if a workspace edit may create a file. */
  readonly createsFiles: boolean;
  readonly hasRelatedInformation: boolean;
  readonly hasHierarchicalSymbols: boolean;
  readonly completion: CompletionClient;
  /** The location of the client's own copy of the rule pages, or undefined if it has none. */
  readonly rulePages: string | undefined;
  /** True if the client reports added and removed workspace folders. */
  readonly sendsFolders: boolean;
  readonly language: Language;
}

/** The client's completion capabilities. */
export interface CompletionClient {
  readonly hasSnippets: boolean;
  /** True if an item can have separate ranges for inserting and for replacing the rest of a word. */
  readonly replacesWords: boolean;
  /** True if the list can give one default range for all items. */
  readonly sharesRange: boolean;
  /** True if the list can give one default `data` value for all items. */
  readonly sharesData: boolean;
  readonly adjustsIndentation: boolean;
  readonly hasTags: boolean;
  /** True if the client shows details beside every label, and not only beside the selected label. */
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

/** Validates the client's initialization options. An option of the wrong type is ignored. */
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
