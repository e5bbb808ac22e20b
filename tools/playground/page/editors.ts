import { json } from '@codemirror/lang-json';
import { MySQL, sql } from '@codemirror/lang-sql';
import { yaml } from '@codemirror/lang-yaml';
import type { LSPClient } from '@codemirror/lsp-client';
import { EditorState } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { basicSetup } from 'codemirror';
import type { TextEdit } from 'vscode-languageserver';
import type { OutcomeLine } from '../../../server/src/protocol/requests';
import type { Opened } from './address';
import { colours } from './colours';
import { hints } from './hints';
import { outcomes, showOutcomes } from './outcomes';
import type { TextFile } from './sample';

interface Editor {
  readonly name: string;
  readonly uri: string;
  readonly tab: HTMLButtonElement;
  readonly panel: HTMLElement;
  readonly view: EditorView;
}

const languages = {
  yaml: () => yaml(),
  json: () => json(),
  sql: () => sql({ dialect: MySQL }),
  sh: () => [],
};

/** An address is one word: to select, and to rename. */
const wholeAddresses = EditorState.languageData.of(() => [{ wordChars: '.-' }]);

/** The files of a cluster, an editor and a tab each. All are open for the server, which reads them as one folder. */
export class Editors {
  private open: readonly Editor[] = [];
  /** The last part of the folder names the cluster. */
  private folder = '';

  constructor(
    private readonly client: LSPClient,
    private readonly tabs: HTMLElement,
    private readonly panels: HTMLElement,
    private readonly events: {
      readonly onEdit: () => void;
      readonly onShow: () => void;
      readonly onPaste: (text: string) => void;
    },
  ) {
    tabs.addEventListener('keydown', (event) => this.walk(event));
  }

  /** Takes the place of all that is open. */
  replace({ name, files }: Opened): void {
    this.open.forEach(close);
    this.folder = name;
    this.open = files.map((file) => this.create(file));
    this.show(this.open[0]);
  }

  add(file: TextFile): void {
    const editor = this.create(file);
    this.open = [...this.open, editor];
    this.show(editor);
    this.events.onEdit();
  }

  /** The names of the files that are directly in a folder. The alternatives of a cluster have folders of their own. */
  namesIn(folderUri: string): string[] {
    const prefix = this.nameOf(folderUri.replace(/\/?$/, '/'));
    const below = this.open.flatMap(({ name }) => (name.startsWith(prefix) ? name.slice(prefix.length) : []));
    return [...new Set(below.map((name) => name.replace(/\/.*/, '/')))];
  }

  /** Returns the path of a file within the cluster's folder. */
  private nameOf(uri: string): string {
    return decodeURIComponent(uri.split('/').slice(4).join('/'));
  }

  textOf(uri: string): string | undefined {
    return this.at(uri)?.view.state.doc.toString();
  }

  /** Applies edits as one step of the file's history, and shows the first. A file that is not there is created. */
  edit(uri: string, edits: readonly TextEdit[]): void {
    const editor = this.at(uri) ?? this.create({ name: this.nameOf(uri), text: '' });
    if (!this.open.includes(editor)) this.open = [...this.open, editor];
    const { doc } = editor.view.state;
    const offset = ({ line, character }: TextEdit['range']['start']) =>
      line < doc.lines ? doc.line(line + 1).from + character : doc.length;
    const changes = edits.map(({ range, newText }) => ({
      from: offset(range.start),
      to: offset(range.end),
      insert: newText,
    }));
    this.select(editor);
    editor.view.dispatch({
      changes,
      userEvent: 'fix',
      effects: EditorView.scrollIntoView(Math.min(...changes.map(({ from }) => from)), { y: 'center' }),
    });
  }

  /** Gives a file an earlier text back. Without one, the file is removed. */
  restore(uri: string, text: string | undefined): void {
    const editor = this.at(uri);
    if (editor === undefined) return;
    const { view } = editor;
    if (text !== undefined) {
      view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text }, userEvent: 'fix' });
      return;
    }
    this.open = this.open.filter((other) => other !== editor);
    close(editor);
    this.select(this.open[0]);
    this.events.onEdit();
  }

  /** The document that the answers are about. */
  get mainUri(): string {
    return this.open[0]?.uri ?? '';
  }

  get planUri(): string | undefined {
    return this.open.find(({ name }) => name.endsWith('.plan.yaml'))?.uri;
  }

  opened(): Opened {
    const files = this.open.map(({ name, view }) => ({ name, text: view.state.doc.toString() }));
    return { name: this.folder, files };
  }

  /** The tab says how many findings a file has. */
  mark(uri: string, count: number): void {
    const tab = this.at(uri)?.tab;
    if (tab !== undefined) tab.dataset.count = count === 0 ? '' : String(count);
  }

  /** Draws the outcomes of a simulation behind their lines, in the place of those before. */
  draw(lines: readonly OutcomeLine[]): void {
    for (const { uri, view } of this.open)
      showOutcomes(
        view,
        lines.filter((line) => (line.uri ?? this.mainUri) === uri),
      );
  }

  /** Puts the cursor on a place and shows it; `line` and `character` from 0. */
  reveal(uri: string, { line, character }: { readonly line: number; readonly character: number }): void {
    const editor = this.at(uri);
    if (editor === undefined) return;
    this.show(editor);
    const { view } = editor;
    const { from, to } = view.state.doc.line(Math.min(line + 1, view.state.doc.lines));
    const anchor = Math.min(from + character, to);
    view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) });
    view.focus();
  }

  private at(uri: string): Editor | undefined {
    return this.open.find((editor) => editor.uri === uri);
  }

  private create({ name, text }: TextFile): Editor {
    const uri = `file:///${this.folder}/${name}`;
    const tab = document.createElement('button');
    const panel = document.createElement('div');
    Object.assign(tab, { type: 'button', role: 'tab', textContent: name, id: `tab-${name}` });
    Object.assign(panel, { role: 'tabpanel', className: 'editor' });
    panel.setAttribute('aria-labelledby', tab.id);
    this.tabs.append(tab);
    this.panels.append(panel);
    const kind = name.slice(name.lastIndexOf('.') + 1) as keyof typeof languages;
    const view = new EditorView({
      doc: text,
      parent: panel,
      extensions: [
        basicSetup,
        languages[kind](),
        colours,
        wholeAddresses,
        hints,
        outcomes,
        this.client.plugin(uri, kind),
        EditorView.contentAttributes.of({ 'aria-label': name, tabindex: '0' }),
        EditorView.updateListener.of(({ docChanged, transactions, state }) => {
          if (docChanged) this.events.onEdit();
          const pasted = transactions.find((transaction) => transaction.isUserEvent('input.paste'));
          // Only a paste that is the whole text: a part belongs to the file that is being written.
          pasted?.changes.iterChanges((_from, _to, from, to) => {
            if (`${state.sliceDoc(0, from)}${state.sliceDoc(to)}`.trim() === '')
              this.events.onPaste(state.doc.toString());
          });
        }),
      ],
    });
    const editor = { name, uri, tab, panel, view };
    tab.addEventListener('click', () => this.show(editor));
    return editor;
  }

  private show(shown: Editor | undefined): void {
    this.select(shown);
    this.events.onShow();
  }

  private select(shown: Editor | undefined): void {
    for (const editor of this.open) {
      const isShown = editor === shown;
      editor.panel.hidden = !isShown;
      editor.tab.ariaSelected = String(isShown);
      editor.tab.tabIndex = isShown ? 0 : -1;
    }
  }

  /** The tabs are one stop for Tab; the arrow keys walk through them. */
  private walk({ key }: KeyboardEvent): void {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[key];
    const at = this.open.findIndex(({ tab }) => tab === document.activeElement);
    const next = step === undefined || at < 0 ? undefined : this.open[at + step];
    if (next === undefined) return;
    this.show(next);
    next.tab.focus();
  }
}

function close({ tab, panel, view }: Editor): void {
  view.destroy();
  tab.remove();
  panel.remove();
}
