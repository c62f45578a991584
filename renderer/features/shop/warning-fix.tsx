/** The button that ends a warning about this computer's own settings. Only the app's window can change those. */
import { type ReactNode, useEffect } from 'react';
import type { DesktopParams } from '#shared/contract/desktop.ts';
import type { HealthWarning } from '#shared/contract/health.ts';
import { useAllows } from '../../store/access/auth-store.ts';
import { useDesktopStore } from '../../store/desktop/desktop-store.ts';
import { useDesktopRequest } from '../../store/desktop/use-desktop-request.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { showMessage } from '../../store/ui-store.ts';

const FIXES = {
  awake: { type: 'change', change: { keepAwake: true } },
  login: { type: 'startAtLogin', on: true },
  network: { type: 'openNetworkSettings' },
} as const satisfies Record<string, DesktopParams>;

function fixFor({ code }: HealthWarning, isLoginFixed: boolean): keyof typeof FIXES | null {
  if (code === 'maySleep') return 'awake';
  if (code === 'noAutostart' && !isLoginFixed) return 'login';
  return code === 'publicNetwork' ? 'network' : null;
}

/** Shows `fallback` if this person cannot end the warning here. */
export function WarningFix({
  warning,
  fallback,
}: Readonly<{ warning: HealthWarning; fallback?: ReactNode }>) {
  const { t } = useTranslator();
  const { request, problem } = useDesktopRequest();
  const fix = useDesktopStore(({ state }) => state && fixFor(warning, state.startAtLogin.fixed));
  const allows = useAllows();
  useEffect(() => {
    if (problem !== null) showMessage('page', problem);
  }, [problem]);
  if (fix === null || !allows('settings.manage')) return fallback;
  return (
    <button type="button" className="button" onClick={() => void request(FIXES[fix])}>
      {t(`health.fixes.${fix}`)}
    </button>
  );
}
