import { hoverTooltips, LSPClient, renameKeymap, serverCompletion } from '@codemirror/lsp-client';
import { keymap } from '@codemirror/view';
import type { BaseLanguage } from '#core/base';
import { Actions } from '../../../extension/webview/acts/actions';
import { type DesignAnswer, newClusterWish } from '../../../server/src/protocol/design';
import { type ImportParams, type ImportResponse, importRequest } from '../../../server/src/protocol/import';
import type { InitializationOptions } from '../../../server/src/protocol/initialization';
import {
  type NewPlanAnswer,
  type NewPlanParams,
  newPlanRequest,
  type StatusParams,
  statusNotification,
} from '../../../server/src/protocol/requests';
import { actionHost, showNotice } from './action-host';
import { keep, keepSoon, type Opened, readAddress } from './address';
import { Answers } from './answers';
import { ChangeDialog } from './change-dialog';
import { Designs } from './designs';
import { byId, dataOf } from './document';
import { Editors } from './editors';
import { FailureMenu } from './failure-menu';
import { findings } from './findings';
import { FormDialog } from './form-dialog';
import { translate, type Word, words } from './messages';
import { unpack } from './packed-text';
import type { Sample } from './sample';
import { startServer } from './server';

/** A question may take as long as it needs: a newer one gives it up. */
const timeout = 600_000;

let language: BaseLanguage = /^zh/i.test(navigator.language) ? 'zh-cn' : 'en';
const say = (word: Word): string => words[word][language];
let samples: readonly Sample[] = [];
const menu = byId<HTMLSelectElement>('samples');
const share = byId('share');
const addPlan = byId('add-plan');
const design = byId('design');

const initializationOptions: InitializationOptions = {
  language,
  listsFolders: true,
  runsCommands: true,
  followsCommandLinks: false,
};
const client = new LSPClient({
  timeout,
  rootUri: 'file:///',
  initializationOptions,
  sanitizeHTML: (html) => html.replaceAll('<a href', '<a target="_blank" rel="noreferrer" href'),
  notificationHandlers: {
    '$/progress': (_, { token, value }: { token: unknown; value: DesignAnswer }) => {
      designs.progressed(token, value);
      return true;
    },
    [statusNotification]: (_, { uri }: StatusParams) => {
      if (uri === editors.mainUri) answers.changed();
      return true;
    },
  },
  extensions: [
    { clientCapabilities: { workspace: { configuration: true } } },
    serverCompletion({ override: true }),
    hoverTooltips(),
    keymap.of(renameKeymap),
    findings((uri, count) => editors.mark(uri, count)),
  ],
});
const editors = new Editors(client, byId('tabs'), byId('editors'), {
  onEdit: () => {
    if (byId('import-notes').childElementCount === 0) showImport('', []);
    offerPlan();
    showNotice('');
    answers.changed('edited');
    keepSoon(() => editors.opened());
  },
  onShow: () => showPane('source'),
  onPaste: (text) => void importPasted(text),
});
const change = new ChangeDialog(client, editors, say, dataOf('frame-script'));
const form = new FormDialog(client, editors, dataOf('frame-script'), () => say('failed'));
const answers: Answers = new Answers(
  client,
  editors,
  new FailureMenu(byId('failures'), (failure) => void answers.host.simulate(failure)),
  { region: byId('answers'), frames: byId('frames'), message: byId('message') },
  say,
  dataOf('frame-script'),
  new Actions(actionHost(client, editors, form.open, change, () => say('failed'))),
);

const designs = new Designs(client, say, dataOf('frame-script'), async ({ files, next }) => {
  await turnTo({ name: 'new-cluster', files }, 'design');
  showImport(next, []);
});

/** Where there is room for one pane only, the other is hidden. */
function showPane(pane: 'source' | 'answers'): void {
  document.body.dataset.pane = pane;
  byId('show-answers').ariaPressed = String(pane === 'answers');
}

function open(opened: Opened): void {
  editors.replace(opened);
  showImport('', []);
  menu.value = samples.some(({ name }) => name === opened.name) ? opened.name : '';
  describe();
  offerPlan();
  showNotice('');
  showPane('answers');
}

function offerPlan(): void {
  addPlan.hidden = editors.planUri !== undefined;
  design.hidden = !addPlan.hidden;
}

/** The line of the sample that is open. */
function describe(): void {
  const about = samples.find(({ name }) => name === menu.value)?.about[language] ?? '';
  Object.assign(byId('about'), { textContent: about, title: about });
}

function speak(): void {
  translate(language);
  byId('language').textContent = language === 'en' ? '中文' : 'English';
  describe();
}

/** Opens another cluster; the browser's way back leads to the one before, with its text. */
async function turnTo(opened: Opened, tab?: 'design'): Promise<void> {
  await keep(editors.opened());
  history.pushState(null, '');
  await keep(opened);
  open(opened);
  answers.turn(tab);
}

/** Pasted output of a cluster becomes its files. Any other text stays as it is. */
async function importPasted(text: string): Promise<void> {
  const answer = await client.request<ImportParams, ImportResponse | null>(importRequest, {
    text,
    quiet: true,
  });
  if (answer === null) return;
  if ('problem' in answer) return showImport(answer.problem, []);
  await turnTo({ name: 'my-cluster', files: answer.files });
  showImport(say(answer.warnings.length === 0 ? 'imported' : 'importedInPart'), answer.warnings);
}

function showImport(title: string, notes: readonly string[]): void {
  byId('import').hidden = title === '';
  byId('import-title').textContent = title;
  byId('import-notes').replaceChildren(
    ...notes.map((textContent) => Object.assign(document.createElement('li'), { textContent })),
  );
}

async function openAddress(): Promise<void> {
  const opened = await readAddress(samples);
  if (opened !== undefined) open(opened);
}

menu.addEventListener('change', () => {
  const sample = samples.find(({ name }) => name === menu.value);
  if (sample !== undefined) void turnTo(sample);
});
byId('paste').addEventListener('click', async () => {
  await turnTo({ name: 'my-cluster', files: [{ name: 'topology.yaml', text: '' }] });
  editors.reveal(editors.mainUri, { line: 0, character: 0 });
});
byId('begin').addEventListener('click', () => void designs.show(newClusterWish));
window.addEventListener('popstate', async () => {
  await openAddress();
  answers.turn();
});
byId('language').addEventListener('click', () => {
  language = language === 'en' ? 'zh-cn' : 'en';
  speak();
  client.notification('workspace/didChangeConfiguration', { settings: null });
  answers.changed();
});
byId('show-answers').addEventListener('click', () => showPane('answers'));
share.addEventListener('click', async () => {
  await keep(editors.opened());
  // Without the clipboard, which a browser may refuse, the link is in the address bar.
  const isCopied = await navigator.clipboard?.writeText(location.href).then(
    () => true,
    () => false,
  );
  share.textContent = say(isCopied ? 'copied' : 'inAddress');
  setTimeout(() => translate(language), 2500);
});
addPlan.addEventListener('click', async () => {
  const asked = { uri: editors.mainUri };
  const plan = await client.request<NewPlanParams, NewPlanAnswer | null>(newPlanRequest, asked);
  if (plan?.text === undefined) return;
  editors.add({ name: plan.uri.slice(plan.uri.lastIndexOf('/') + 1), text: plan.text });
});
design.addEventListener('click', () => {
  if (editors.planUri !== undefined) void designs.show({ uri: editors.planUri });
});

async function start(): Promise<void> {
  speak();
  const server = startServer(dataOf('server'), {
    settings: () => ({ language, codeLens: { enabled: false }, editHints: false }),
    listFolder: ({ uri }) => ({ names: editors.namesIn(uri) }),
  });
  samples = JSON.parse(await unpack(dataOf('samples-data')));
  menu.append(...samples.map(({ name }) => new Option(name)));
  await openAddress();
  client.connect(await server);
  answers.turn();
}

start().catch((error: unknown) => {
  byId('message').textContent = say('failed') + String(error);
});
