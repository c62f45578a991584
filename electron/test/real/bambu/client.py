"""Calls bambulabs-api for a test. Each line of stdin is a JSON list of a method and its arguments."""
import dataclasses
import json
import sys
from urllib.parse import parse_qs, urlsplit

from bambulabs_api import Printer

address, access_code, serial = sys.argv[1:]
url = urlsplit(address)
ports = {name: int(port) for name, [port] in parse_qs(url.query).items()}
printer = Printer(url.hostname, access_code, serial)
# `Printer` takes no ports.
printer.mqtt_client._port = url.port
printer.ftp_client.port = ports["ftp"]
printer.camera_client._PrinterCamera__port = ports["camera"]

published = []
publish = printer.mqtt_client._client.publish


def record(topic, payload, qos=0):
    published.append({"payload": payload, "qos": qos})
    return publish(topic, payload, qos)


printer.mqtt_client._client.publish = record

# Methods whose arguments or results are not JSON.
ADAPTERS = {
    "published": lambda: published,
    "upload_file": lambda path, name: printer.upload_file(open(path, "rb"), name),
    "get_state": lambda: printer.get_state().name,
    "get_current_state": lambda: printer.get_current_state().name,
    "get_camera_image": lambda: printer.get_camera_image().size,
    "vt_tray": lambda: dataclasses.asdict(printer.vt_tray()),
    "ams_hub": lambda: {
        unit: {index: dataclasses.asdict(tray) for index, tray in ams.filament_trays.items()}
        for unit, ams in printer.ams_hub().ams_hub.items()
    },
}

for line in sys.stdin:
    method, *arguments = json.loads(line)
    try:
        answer = {"result": (ADAPTERS.get(method) or getattr(printer, method))(*arguments)}
    except Exception as error:
        answer = {"error": repr(error)}
    print(json.dumps(answer), flush=True)
