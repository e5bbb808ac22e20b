import { strict as assert } from 'node:assert';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Neovim } from './neovim';

const topology = 'slip-of-the-hand/topology.yaml';
const plan = 'slip-of-the-hand/topology.plan.yaml';

/** What a user does in a day, with the keys' own functions. Every choice that Neovim asks for is answered by its words. */
export async function journey(neovim: Neovim, folder: string, tally: Tally): Promise<void> {
  const edit = (path: string) => neovim.lua('vim.cmd("silent edit " .. args[1])', path);
  const cursorTo = (text: string) => neovim.lua('vim.fn.cursor(1, 1) vim.fn.search(args[1])', text);
  const codes = () =>
    neovim.lua<string[]>(
      'return vim.tbl_map(function(one) return one.code or one.user_data.lsp.code end, vim.diagnostic.get(0))',
    );
  const codesUntil = (what: string, test: (found: string[]) => boolean) =>
    neovim.until(what, async () => test(await codes()) || undefined);
  const told = async (pattern: RegExp) => {
    let text = '';
    try {
      return await neovim.until(`it says ${pattern}`, async () => {
        text = await neovim.lua<string>('return table.concat(told, "\\n")');
        return pattern.exec(text);
      });
    } catch (error) {
      throw new Error(`${error}; it said:\n${text}`);
    }
  };
  /** Answers the next questions by the first entry that contains the words. */
  const answer = (...words: string[]) => neovim.lua('answers = args', ...words);

  await neovim.lua(`
    told, answers = {}, {}
    local show = vim.lsp.handlers['window/showMessage']
    vim.lsp.handlers['window/showMessage'] = function(error, message, ...)
      table.insert(told, message.message)
      return show(error, message, ...)
    end
    local function choice(titles)
      local wanted = table.remove(answers, 1) or ''
      for at, title in ipairs(titles) do
        if title:find(wanted, 1, true) then return at end
      end
      table.insert(told, 'no ' .. wanted .. ' in ' .. vim.inspect(titles))
      return 0
    end
    vim.ui.select = function(items, options, chosen)
      local at = choice(vim.tbl_map(options.format_item or tostring, items))
      chosen(items[at], at)
    end
    -- The first two lines are the question.
    vim.fn.inputlist = function(lines) return choice({ unpack(lines, 3) }) end
  `);

  await tally.step('shows what is wrong', async () => {
    await edit(topology);
    await codesUntil('the slip is found', (found) => found.includes('labels/value-slip'));
  });

  await tally.step('explains a key', async () => {
    await cursorTo('location-labels');
    await neovim.lua('vim.lsp.buf.hover()');
    const text = await neovim.until('the hover opens', () =>
      neovim.lua<string | undefined>(`
        for _, window in ipairs(vim.api.nvim_list_wins()) do
          if vim.api.nvim_win_get_config(window).relative ~= '' then
            return table.concat(vim.api.nvim_buf_get_lines(vim.api.nvim_win_get_buf(window), 0, -1, true), '\\n')
          end
        end`),
    );
    assert.match(text, /location-labels/);
  });

  await tally.step('completes what the cluster knows', async () => {
    await cursorTo('h2s');
    const words = await neovim.lua<string[]>(`
      local answers = vim.lsp.buf_request_sync(0, 'textDocument/completion', vim.lsp.util.make_position_params(), 5000)
      local _, answer = next(answers)
      return vim.tbl_map(function(item) return item.label end, answer.result.items or answer.result)`);
    assert.ok(words.includes('h2'), words.join());
  });

  await tally.step('has lenses, and the report behind one', async () => {
    await neovim.lua('vim.lsp.codelens.refresh()');
    await neovim.until('the lenses are there', async () => {
      const count = await neovim.lua<number>('return #vim.lsp.codelens.get(0)');
      return count >= 2 || undefined;
    });
    await neovim.lua('vim.api.nvim_win_set_cursor(0, { 1, 0 })');
    await neovim.until('the lenses have their texts', async () =>
      neovim.lua<boolean | undefined>(`
        for _, lens in ipairs(vim.lsp.codelens.get(0)) do if not lens.command then return end end
        return true`),
    );
    await answer('Survives a zone');
    await neovim.lua('vim.lsp.codelens.run()');
    const [, page = ''] = await told(/Open (\S+\.html)/);
    assert.match(readFileSync(page, 'utf8'), /<h1.*topology\.yaml/);
  });

  await tally.step('plays a failure that is chosen from a list', async () => {
    await neovim.lua(`
      for _, lens in ipairs(vim.lsp.codelens.get(0)) do
        if lens.command.title == 'Simulate…' then vim.api.nvim_win_set_cursor(0, { lens.range.start.line + 1, 0 }) end
      end`);
    await answer('Simulate', 'Zones', 'Zone z3');
    await neovim.lua('vim.lsp.codelens.run()');
    await told(/✓ z3 is down: \d+ s of downtime.* · Open /);
  });

  await tally.step('leads from a finding to its rule', async () => {
    await cursorTo('h2s');
    await answer('Explain labels/value-slip');
    await neovim.lua('vim.lsp.buf.code_action()');
    // From 0.8 on the editor opens the page; before, it is told where that is.
    const page = await neovim.until('the page is there', () =>
      neovim.lua<string | undefined>(`
        local open = vim.api.nvim_buf_get_name(0)
        return open:match('%.md$') and open or table.concat(told, '\\n'):match('Open (%S+%.md)')`),
    );
    assert.match(readFileSync(page, 'utf8'), /labels\/value-slip/);
    await edit(topology);
  });

  await tally.step('mends a mistake', async () => {
    await cursorTo('h2s');
    await answer('Change h2s to h2');
    await neovim.lua('vim.lsp.buf.code_action()');
    await codesUntil('the slip is gone', (found) => !found.includes('labels/value-slip'));
    assert.equal(await neovim.lua<number>('return vim.fn.search("h2s", "nw")'), 0);
  });

  await tally.step('notices a plan that another program writes', async () => {
    const file = join(folder, plan);
    const text = readFileSync(file, 'utf8');
    await codesUntil('the plan is read', (found) => !found.includes('labels/zone-unknown'));
    writeFileSync(file, text.replace(/^.*10\.5\.2\.1:.*\n/m, ''));
    await codesUntil('a zone is missed', (found) => found.includes('labels/zone-unknown'));
    writeFileSync(file, text);
    await codesUntil('the zone is back', (found) => !found.includes('labels/zone-unknown'));
  });

  await tally.step('follows the plan while it is edited', async () => {
    await neovim.lua('vim.o.hidden = true');
    await edit(plan);
    await neovim.lua('vim.cmd("g/10.5.1.1/d")');
    await edit(topology);
    await codesUntil('a zone is missed', (found) => found.includes('labels/zone-unknown'));
  });
}
