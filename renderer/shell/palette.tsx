import { Command } from 'cmdk';
import { CornerDownLeft, Layers, ListChecks, Printer, Search, Weight } from 'lucide-react';
import { Dialog } from 'radix-ui';
import { useRef, useState } from 'react';
import type { PageActionId } from '../../shared/contract/actions.ts';
import { openDialog } from '../store/desk.ts';
import { useWords } from '../store/language.ts';
import { useReplica } from '../store/replica.ts';
import { showRecord } from '../store/show-record.ts';
import { offersFor, spoolsFor } from '../view/palette.ts';
import type { Offer } from '../view/palette.ts';
import type { Found } from '../view/finder.ts';
import { KeyCaps } from './key-caps.tsx';

type PaletteProps = Readonly<{
  /** Restricts the palette to picking a spool to weigh. */
  weigh: boolean;
  actions: Readonly<Record<PageActionId, () => void>>;
  onClose: () => void;
}>;

const ICONS = { printer: Printer, job: ListChecks, spool: Layers, filament: Layers } as const;

/** Searches all actions and records by name. */
export function Palette({ weigh, actions, onClose }: PaletteProps) {
  const words = useWords();
  const { t } = words;
  const tables = useReplica((replica) => replica.tables);
  const [text, setText] = useState('');
  const opener = useRef<Element | null>(null);
  const chosen = useRef<(() => void) | null>(null);
  const offers = weigh ? spoolsFor(tables, text) : offersFor(words, tables, text);
  /**
   * Defers the action until the palette has closed, so a dialog it opens restores the focus to the right
   * element.
   */
  const choose = (run: () => void) => {
    chosen.current = run;
    onClose();
  };
  const open = (found: Found) =>
    choose(weigh ? () => openDialog({ form: 'spool.weigh', id: found.id }) : () => showRecord(found));
  return (
    <Dialog.Root open onOpenChange={(next) => !next && onClose()}>
      <Dialog.Portal>
        <Dialog.Overlay className="overlay" />
        <Dialog.Content
          className="palette"
          aria-describedby={undefined}
          onOpenAutoFocus={() => {
            opener.current = document.activeElement;
          }}
          onCloseAutoFocus={(event) => {
            event.preventDefault();
            const back = opener.current;
            if (back instanceof HTMLElement && back.isConnected && back !== document.body) back.focus();
            else document.querySelector('main')?.focus({ preventScroll: true });
            chosen.current?.();
          }}
        >
          <Dialog.Title className="sr-only">
            {weigh ? t('actions.search.weigh') : t('actions.palette')}
          </Dialog.Title>
          <Command shouldFilter={false} loop label={t('actions.search.label')}>
            <div className="palette-search">
              {weigh ? <Weight aria-hidden size={16} /> : <Search aria-hidden size={16} />}
              <Command.Input
                value={text}
                onValueChange={setText}
                placeholder={weigh ? t('actions.search.weigh') : t('actions.search.placeholder')}
              />
            </div>
            <Command.List label={t('actions.palette')}>
              <Command.Empty>{t('actions.search.none')}</Command.Empty>
              {offers.map((offer) => (
                <Offered
                  key={offer.kind === 'actions' ? (offer.group ?? 'actions') : offer.of}
                  offer={offer}
                  onAction={(id) => choose(actions[id])}
                  onRecord={open}
                />
              ))}
            </Command.List>
          </Command>
          <p className="palette-foot" aria-hidden>
            <CornerDownLeft size={12} />
            {t('actions.search.choose')}
          </p>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}

type OfferedProps = Readonly<{
  offer: Offer;
  onAction: (id: PageActionId) => void;
  onRecord: (found: Found) => void;
}>;

function Offered({ offer, onAction, onRecord }: OfferedProps) {
  const { t } = useWords();
  if (offer.kind === 'actions') {
    const heading = offer.group === null ? t('actions.palette') : t(`actions.groups.${offer.group}`);
    return (
      <Command.Group heading={heading}>
        {offer.actions.map((action) => (
          <Command.Item key={action.id} value={`action:${action.id}`} onSelect={() => onAction(action.id)}>
            <span className="truncate">{t(`actions.names.${action.id}`)}</span>
            <KeyCaps action={action} />
          </Command.Item>
        ))}
      </Command.Group>
    );
  }
  const Icon = ICONS[offer.of];
  return (
    <Command.Group heading={t(`actions.search.found.${offer.of}`)}>
      {offer.records.map((found) => (
        <Command.Item key={found.id} value={`${found.kind}:${found.id}`} onSelect={() => onRecord(found)}>
          <Icon aria-hidden size={14} />
          <span className="id">{found.id}</span>
          <span className="truncate muted">{found.about}</span>
        </Command.Item>
      ))}
    </Command.Group>
  );
}
