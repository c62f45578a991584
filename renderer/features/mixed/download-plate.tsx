import { Download } from 'lucide-react';
import type { PlateDownload } from '#shared/contract/library.ts';
import { PROJECT_SLICERS } from '#shared/domain/files/schema.ts';
import type { Shop } from '#shared/domain/model.ts';
import { plateToDownload, waitingModels } from '#shared/domain/slicing/downloads.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { weakMemo } from '#shared/lib/weak-memo.ts';
import { ActionMenu } from '../../components/action-menu.tsx';
import { useAllows } from '../../store/access/auth-store.ts';
import { useClients } from '../../store/clients.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { clearMessage, showMessage } from '../../store/ui-store.ts';

/** Each of Today's rows asks. */
export const waitingIn = weakMemo((shop: Shop) => waitingModels(shop));

/** How many colours the plate of a part has. 0 if there is nothing to arrange, since the model would be alone on it. */
function coloursOnPlate(shop: Shop, part: string, order: string | undefined): number {
  const placed = plateToDownload(shop, part, order, waitingIn(shop));
  const colours = placed[0]?.tools.length ?? 0;
  return colours > 1 || sumBy(placed, ({ copies }) => copies.length) > 1 ? colours : 0;
}

type Props = Readonly<{ part: string; order?: string | undefined; scope: string }>;

/** Downloads a part's model with the others that wait in its filament. A failure is shown at `scope`. */
export function DownloadPlate({ part, order, scope }: Props) {
  const translator = useTranslator();
  const { t } = translator;
  const { library } = useClients();
  const colours = useReplica(({ tables }) => coloursOnPlate(tables, part, order));
  if (!useAllows()('jobs.manage') || colours === 0) return null;
  async function download(slicer: PlateDownload['slicer']): Promise<void> {
    clearMessage(scope);
    const problem = await library.downloadPlate({ part, order, slicer }, translator);
    if (problem !== null) showMessage(scope, problem);
  }
  const icon = <Download size={15} />;
  if (colours === 1)
    return (
      <button type="button" className="button" onClick={() => void download('prusa')}>
        {icon}
        {t('mixed.download')}
      </button>
    );
  const actions = PROJECT_SLICERS.map((slicer) => ({
    label: t(`mixed.downloadFor.${slicer}`),
    icon,
    run: () => void download(slicer),
  }));
  return <ActionMenu label={t('mixed.download')} trigger={t('mixed.download')} actions={actions} />;
}
