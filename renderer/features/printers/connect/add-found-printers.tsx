import { useId, useState } from 'react';
import type { DiscoveredPrinter } from '#shared/contract/printer-discovery.ts';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { BusyButton } from '../../../components/busy-button.tsx';
import { FormError } from '../../../components/forms/form-error.tsx';
import { CloseButton, Modal } from '../../../components/modal.tsx';
import { useClients } from '../../../store/clients.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { closeDialog, showMessage, useUiStore } from '../../../store/ui-store.ts';
import { createPrinterAdder } from './add-found-printer.ts';
import { FoundName } from './found-printers.tsx';
import { useFoundPrinters } from './use-found-printers.ts';

/** What a person has entered for a printer, and why it was not added. It has a key, so it never becomes a draft. */
type Entry = Readonly<{ isTicked: boolean; secret: string; error: string | null; wantsKey: boolean }>;
const NEW_ENTRY: Entry = { isTicked: true, secret: '', error: null, wantsKey: false };

/** Adds all the printers that were found. Each leaves the list once it is connected, and the others say why not. */
export function AddFoundPrinters() {
  const translator = useTranslator();
  const { t, language } = translator;
  const clients = useClients();
  const { found, choices } = useFoundPrinters();
  const [add] = useState(() => createPrinterAdder(clients));
  const [entries, setEntries] = useState<Readonly<Partial<Record<string, Entry>>>>({});
  const [busy, setBusy] = useState(false);
  const [message, setMessage] = useState<string | null>(null);
  const entryOf = (url: string) => entries[url] ?? NEW_ENTRY;
  const change = (url: string, fields: Partial<Entry>) =>
    setEntries((all) => ({ ...all, [url]: { ...(all[url] ?? NEW_ENTRY), ...fields } }));
  const ticked = choices.filter(({ url }) => entryOf(url).isTicked);
  const addAll = async () => {
    const { dialog } = useUiStore.getState();
    setBusy(true);
    setMessage(null);
    let failed = 0;
    // One at a time, so that a printer that announces itself in two ways is noticed, and names stay unique.
    for (const printer of ticked) {
      const answer = await add(translator, printer, entryOf(printer.url).secret.trim());
      if (answer.ok) continue;
      failed += 1;
      const wantsKey = answer.code === 'keyMissing' || answer.code === 'wrongKey';
      change(printer.url, { error: answer.message, ...(wantsKey && { wantsKey }) });
    }
    setBusy(false);
    const text = failed === 0 ? null : t('connect.all.failed', { count: failed });
    if (useUiStore.getState().dialog !== dialog) {
      if (text !== null) showMessage('page', text);
    } else if (text === null) closeDialog();
    else setMessage(text);
  };
  const keyHelp = distinct(ticked.map(({ kind }) => kind)).flatMap((kind) => {
    const { name, fields } = MANIFESTS[kind];
    return fields.secret && !fields.secret.isRare ? `${name}: ${fields.secret.help[language]}` : [];
  });
  return (
    <Modal title={t('connect.all.title')} wide onClose={closeDialog}>
      <form
        noValidate
        onSubmit={(event) => {
          event.preventDefault();
          if (!busy) void addAll();
        }}
      >
        {keyHelp.map((text) => (
          <p key={text} className="hint">
            {text}
          </p>
        ))}
        <p className="hint" aria-live="polite">
          {choices.length > 0
            ? t('connect.found', { count: choices.length })
            : t(found === null ? 'connect.searching' : 'connect.noneFound')}
        </p>
        <ul className="found-table">
          {choices.map((printer) => (
            <FoundRow
              key={printer.url}
              printer={printer}
              entry={entryOf(printer.url)}
              onChange={(fields) => change(printer.url, { ...fields, error: null })}
            />
          ))}
        </ul>
        <FormError message={message} />
        <footer className="modal-foot">
          <CloseButton />
          <BusyButton type="submit" kind="primary" busy={busy} disabled={ticked.length === 0 && !busy}>
            {t('connect.all.submit', { count: ticked.length })}
          </BusyButton>
        </footer>
      </form>
    </Modal>
  );
}

type FoundRowProps = Readonly<{
  printer: DiscoveredPrinter;
  entry: Entry;
  onChange: (fields: Partial<Entry>) => void;
}>;

function FoundRow({ printer, entry: { isTicked, secret, error, wantsKey }, onChange }: FoundRowProps) {
  const { t } = useTranslator();
  const id = useId();
  const field = MANIFESTS[printer.kind].fields.secret;
  const key = field && (!field.isRare || wantsKey) ? t(`connect.keys.${field.label}`) : null;
  return (
    <li>
      <label className="check">
        <input
          type="checkbox"
          checked={isTicked}
          onChange={({ target }) => onChange({ isTicked: target.checked })}
        />
        <span>
          <FoundName printer={printer} />
        </span>
      </label>
      {key !== null && isTicked && (
        <div className="field">
          <input
            type="password"
            autoComplete="new-password"
            placeholder={key}
            aria-label={t('connect.all.keyOf', { key, name: printer.name || printer.url })}
            aria-invalid={error !== null}
            aria-describedby={error === null ? undefined : id}
            value={secret}
            onChange={({ target }) => onChange({ secret: target.value })}
          />
        </div>
      )}
      {error !== null && (
        <p id={id} className="field-error">
          {error}
        </p>
      )}
    </li>
  );
}
