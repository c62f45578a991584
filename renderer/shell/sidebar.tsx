import { Search } from 'lucide-react';
import { useTranslator } from '../store/preferences/language-store.ts';
import { openOverlay } from './overlay-store.ts';
import { useReplica } from '../store/replica/replica-store.ts';
import { HealthLink } from './health-link.tsx';
import { Navigation } from './navigation.tsx';
import { PendingIndicator } from './pending-indicator.tsx';
import type { Screen } from './route.ts';
import { OperatorMenu } from './operator-menu.tsx';
import { ThemeMenu } from './theme-menu.tsx';
import { UserMenu } from '../features/access/user-menu.tsx';
import { useHasPeople } from '../store/access/auth-store.ts';

/** Shop name, navigation, operator and health status. */
export function Sidebar({ screen }: Readonly<{ screen: Screen }>) {
  const { t } = useTranslator();
  const shop = useReplica(({ health }) => health?.shop ?? '');
  const workstationName = useReplica(
    ({ health }) => health?.members.find((member) => member.self)?.name ?? '',
  );
  const hasPeople = useHasPeople();
  return (
    <header className="side">
      <div className="side-shop">
        <img src="./icon.svg" alt="" width={28} height={28} />
        <p>
          <strong className="truncate">{shop === '' ? 'PrintRaft' : shop}</strong>
          {workstationName !== '' && <span className="truncate muted">{workstationName}</span>}
        </p>
        <button
          type="button"
          className="button icon quiet"
          aria-label={t('actions.names.palette')}
          title={t('actions.names.palette')}
          onClick={() => openOverlay('palette')}
        >
          <Search aria-hidden size={16} />
        </button>
      </div>
      <Navigation screen={screen} />
      <PendingIndicator />
      <div className="side-foot">
        {hasPeople ? <UserMenu /> : <OperatorMenu />}
        <HealthLink />
        <ThemeMenu />
      </div>
    </header>
  );
}
