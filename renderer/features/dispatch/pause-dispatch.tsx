import { Pause, Play } from 'lucide-react';
import { Allowed } from '../../components/allowed.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { usePendingCommands } from '../../store/commands/pending-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useShopSetting } from '../../store/replica/replica-store.ts';
import { countAutomatic } from './selectors.ts';

/** Pauses or resumes automatic dispatch for the whole shop. Hidden in a shop that does not use it. */
export function PauseDispatch() {
  const { t } = useTranslator();
  const run = useRunCommand();
  const paused = useShopSetting('dispatchPaused');
  const isUsed = useReplica(({ tables }) => countAutomatic(tables.printers) > 0);
  const busy = usePendingCommands(({ byKey }) =>
    [...byKey.values()].some(({ type }) => type === 'dispatch.pause'),
  );
  if (!isUsed && !paused) return null;
  const Icon = paused ? Play : Pause;
  return (
    <Allowed needs="dispatch.pause">
      <BusyButton
        busy={busy}
        kind={paused ? 'primary' : 'plain'}
        icon={<Icon size={15} />}
        onClick={() => run({ type: 'dispatch.pause', paused: !paused }, 'page')}
      >
        {t(paused ? 'schedule.resume' : 'schedule.pause')}
      </BusyButton>
    </Allowed>
  );
}
