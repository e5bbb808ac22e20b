import type { CompletionClientCapabilities, InitializeParams } from 'vscode-languageserver';
import { type BaseLanguage, languageOfTag } from '#core/base';
import type { InitializationOptions } from '../protocol/initialization';
import { CompletionItemTag, InsertTextMode } from './protocol-values';

/** The client's capabilities that affect the server's answers. */
export interface ClientFeatures {
  /**
   * True if the client pulls diagnostics and supports refresh requests. Without those requests, as in Neovim 0.11, a
   * topology's diagnostics would go stale when its plan is edited. So the server pushes diagnostics to such a client.
   */
  readonly pullsDiagnostics: boolean;
  readonly refreshesCodeLenses: boolean;
  readonly refreshesInlayHints: boolean;
  /** True if the client answers `workspace/configuration`. */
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
  readonly showsHovers: boolean;
  /** True if the client prefers plain text to Markdown in a hover. */
  readonly hasPlainHovers: boolean;
  /** True if a link in a hover can run a command or apply a fix. */
  readonly followsCommandLinks: boolean;
  /** True if the client can ask for the values of an edit. */
  readonly asksEdits: boolean;
  /** True if the client can ask for a history, and import it. */
  readonly readsHistories: boolean;
  /** True if the client shows the verdict of the status, also without lenses. */
  readonly showsVerdict: boolean;
  /** True if the workspace was not trusted when the server started. */
  readonly isUntrusted: boolean;
  /** The paths of git that the user has configured in the editor. */
  readonly gitPaths: readonly string[];
  /** True if the client can open a file on request, in the editor or in a browser. */
  readonly showsDocuments: boolean;
  /**
   * False if the client takes only commands as code actions. A client that says nothing about actions or edits gets
   * literals, because no command could be relied on to make a fix there.
   */
  readonly takesActionLiterals: boolean;
  /** False if the client says that it does not answer `workspace/applyEdit`. */
  readonly appliesEdits: boolean;
  /** True if the client can fetch an action's edit later, with `codeAction/resolve`. */
  readonly resolvesCodeActionEdits: boolean;
  /** True if the client shows an action that cannot be chosen, with the reason. */
  readonly showsDisabledActions: boolean;
  readonly hasVersionedEdits: boolean;
  /** True if a workspace edit may create a file. */
  readonly createsFiles: boolean;
  readonly hasRelatedInformation: boolean;
  readonly hasHierarchicalSymbols: boolean;
  readonly completion: CompletionClient;
  /** The URL prefix of the client's own copy of the rules' documentation, or undefined if it has none. */
  readonly rulePages: string | undefined;
  /** True if the client reports added and removed workspace folders. */
  readonly sendsFolders: boolean;
  readonly language: BaseLanguage;
}

/** The client's completion capabilities. */
export interface CompletionClient {
  readonly hasSnippets: boolean;
  /** True if the client prefers plain text to Markdown in an item's documentation. */
  readonly hasPlainText: boolean;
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

/** Extracts the client's capabilities from the `initialize` request. */
export function readClient(params: InitializeParams): ClientFeatures {
  const { workspace, textDocument, window } = params.capabilities;
  const options = readOptions(params.initializationOptions);
  const actions = textDocument?.codeAction;
  const watchCapabilities = workspace?.didChangeWatchedFiles;
  return {
    pullsDiagnostics:
      textDocument?.diagnostic !== undefined && workspace?.diagnostics?.refreshSupport === true,
    refreshesCodeLenses: workspace?.codeLens?.refreshSupport === true,
    refreshesInlayHints: workspace?.inlayHint?.refreshSupport === true,
    hasConfiguration: workspace?.configuration === true,
    registersSettings: workspace?.didChangeConfiguration?.dynamicRegistration === true,
    watchesFiles: watchCapabilities?.dynamicRegistration === true,
    watchesFolders:
      watchCapabilities?.dynamicRegistration === true && watchCapabilities.relativePatternSupport === true,
    readsFiles: options.readsFiles === true,
    listsFolders: options.listsFolders === true,
    showsVerdict: options.showsVerdict === true,
    readsHistories: options.readsHistories === true,
    showsHovers: textDocument?.hover !== undefined,
    hasPlainHovers: textDocument?.hover?.contentFormat?.[0] === 'plaintext',
    followsCommandLinks: options.followsCommandLinks === true,
    asksEdits: options.asksEdits === true,
    runsCommands: options.runsCommands === true,
    isUntrusted: options.untrusted === true,
    gitPaths: options.gitPaths ?? [],
    showsDocuments: window?.showDocument?.support === true,
    // Only a literal can be resolved.
    takesActionLiterals:
      (actions?.codeActionLiteralSupport ?? actions?.resolveSupport) !== undefined ||
      (actions ?? workspace?.applyEdit) === undefined ||
      options.runsCommands === true,
    appliesEdits: workspace?.applyEdit !== false,
    resolvesCodeActionEdits: textDocument?.codeAction?.resolveSupport?.properties.includes('edit') === true,
    showsDisabledActions: textDocument?.codeAction?.disabledSupport === true,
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
    hasPlainText: item?.documentationFormat?.[0] === 'plaintext',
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
function readOptions(rawOptions: unknown): InitializationOptions {
  if (typeof rawOptions !== 'object' || rawOptions === null) return {};
  const stringOption = (name: string): string | undefined => {
    const value: unknown = Reflect.get(rawOptions, name);
    return typeof value === 'string' ? value : undefined;
  };
  const [language, rulePages] = [stringOption('language'), stringOption('rulePages')];
  return {
    readsFiles: Reflect.get(rawOptions, 'readsFiles') === true,
    listsFolders: Reflect.get(rawOptions, 'listsFolders') === true,
    showsVerdict: Reflect.get(rawOptions, 'showsVerdict') === true,
    readsHistories: Reflect.get(rawOptions, 'readsHistories') === true,
    followsCommandLinks: Reflect.get(rawOptions, 'followsCommandLinks') === true,
    asksEdits: Reflect.get(rawOptions, 'asksEdits') === true,
    runsCommands: Reflect.get(rawOptions, 'runsCommands') === true,
    untrusted: Reflect.get(rawOptions, 'untrusted') === true,
    gitPaths: [Reflect.get(rawOptions, 'gitPaths')].flat().filter((path) => typeof path === 'string'),
    ...(language === undefined ? {} : { language }),
    ...(rulePages === undefined ? {} : { rulePages }),
  };
}
