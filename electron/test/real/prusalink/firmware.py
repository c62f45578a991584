"""The serial side of an MK3S with firmware 3.14: as much as PrusaLink asks for, on a pseudo-terminal."""
import os
import pty
import re
import select
import threading
import time
import tty

MOVE_SECONDS = 0.1
ANSWERS = {
    "PRUSA Fir": "3.14.1-8237",
    "PRUSA SN": "CZPX1234X004XK12345",
    "M862.2 Q": "302",
    "M220": "100%",
    "M20 LT": "Begin file list\nEnd file list",
    "M21": "echo:SD init fail",
    "M420": "Num X,Y: 1,1\n  0.00000",
}


class Firmware:
    """The public methods are what can happen at the printer. `port` exists while it has power."""

    def __init__(self, port):
        self.port = port
        self.eeprom = bytearray(0x1000)
        self.nozzle = "0.40"
        self.terminal = None
        self.switch_on()

    def switch_on(self):
        self._boot()
        self.terminal, device = pty.openpty()
        tty.setraw(device)
        os.symlink(os.ttyname(device), self.port)
        self.thread = threading.Thread(target=self._serve, args=(self.terminal, device), daemon=True)
        self.thread.start()

    def switch_off(self):
        os.remove(self.port)
        self.terminal = None
        self.thread.join()

    def reset(self):
        self._boot()
        self._say("start")

    def fit_nozzle(self, millimetres):
        self.nozzle = millimetres

    def hurry(self):
        self.move_seconds = 0

    def stop(self):
        self._say("//action:cancel")

    def halt(self):
        self._say("Error: HOTEND THERMAL RUNAWAY")

    def home(self):
        self.blocked = "processing"

    def wait_for_user(self):
        self.blocked = "paused for user"

    def proceed(self):
        self.blocked = None

    def _boot(self):
        self.paused = False
        self.blocked = None
        self.move_seconds = MOVE_SECONDS
        self.percent = self.minutes = -1
        self.flow = "100"

    def _say(self, text):
        if self.terminal is not None:
            os.write(self.terminal, f"{text}\n".encode())

    def _serve(self, terminal, device):
        received = b""
        reported_at = 0
        while self.terminal is not None:
            if select.select([terminal], [], [], 0 if b"\n" in received and not self.blocked else 0.05)[0]:
                received += os.read(terminal, 4096)
            if time.monotonic() - reported_at > 0.5:
                reported_at = time.monotonic()
                self._say("T:23.0 /0.0 B:23.0 /0.0 T0:23.0 /0.0 @:0 B@:0 P:23.0 A:23.0")
                if self.blocked:
                    self._say(f"echo:busy: {self.blocked}")
            if b"\n" in received and not self.blocked:
                line, received = received.split(b"\n", 1)
                answer = self._run(re.sub(r"^N\d+ |\s*\*\d+$", "", line.decode("latin1").strip()))
                self._say("ok" if answer is None else f"{answer}\nok")
        os.close(terminal)
        os.close(device)

    def _run(self, command):
        if command.startswith("G1 "):
            time.sleep(self.move_seconds)
        elif command == "M862.1 Q":
            return self.nozzle
        elif command.startswith("M221 S"):
            self.flow = command[6:]
        elif command == "M221":
            return f"{self.flow}%"
        elif command == "M27 P":
            return "Print saved" if self.paused else "Not SD printing"
        elif command == "M601":
            self.paused = True
            return "//action:paused"
        elif command == "M602":
            self.paused = False
            return "//action:resumed"
        elif command in ("M603", "M77"):
            self._boot()
        elif command.startswith("M73"):
            if given := re.match(r"M73 P(\d+) R(\d+)", command):
                self.percent, self.minutes = given.groups()
            rest = f"Percent done: {self.percent}; print time remaining in mins: {self.minutes}; Change in mins: -1"
            return f"NORMAL MODE: {rest}\nSILENT MODE: {rest}"
        elif access := re.match(r"D3 Ax(\w+) (?:C(\d+)|X(\w+))", command):
            address = int(access[1], 16)
            if access[2]:
                return f"{address:04x}  {self.eeprom[address:address + int(access[2])].hex(' ')}"
            self.eeprom[address:address + len(access[3]) // 2] = bytes.fromhex(access[3])
        return ANSWERS.get(command)
