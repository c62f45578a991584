import { CircleAlert } from 'lucide-react';

/** An error message that screen readers announce. Empty for null. */
export function ErrorAlert({ message }: Readonly<{ message: string | null }>) {
  return (
    // Screen readers only announce a live region that existed before its content.
    <div role="alert">
      {message !== null && (
        <p className="onboarding-message">
          <CircleAlert size={16} />
          {message}
        </p>
      )}
    </div>
  );
}
