"""The configurations of the phase "proxy" must follow the manual."""

import pathlib
import tempfile
import unittest

from load import Burst
from proxied import CASES, CROWD, DIRECT, PAGES, PROXIES, Case, ProxiedStore, Rush, figures
from proxies import NginxProxy


class ProxiesTest(unittest.TestCase):
    def test_configurations_lead_only_to_the_own_store(self):
        with tempfile.TemporaryDirectory() as directory:
            store = ProxiedStore(pathlib.Path(directory))
            for proxy in PROXIES:
                text = proxy(store).configuration()
                self.assertIn(f"{store.settings.parent}/proxy/frontend.sock", text)
                self.assertNotRegex(text, r"/srv/|listen 443|/etc/|/var/log|example.com \{")

    def test_failed_scan_counts_for_its_proxy(self):
        def rush(done, scan, failed=0):
            return Rush(Burst(0, 1, (done,), 0, 0), {"scan": scan}, failed)

        found = figures({**dict.fromkeys(CASES, rush(50, 1)), DIRECT: rush(100, 0.5),
                         Case(NginxProxy, CROWD, PAGES): rush(10, 4, failed=1)})

        self.assertEqual((found["nginx, failures"], found["Caddy, failures"]), (1, 0))
        self.assertEqual((found["nginx, crowd"], found["nginx, scan"]), (0.5, 8))
