#[macro_use] // Provides export!, and makes println! and dbg! appear in Peerlab's output.
extern crate peerlab;

use peerlab::{Address, Ignored, Millis, Protocol};
use serde::{Deserialize, Serialize};

// ── Provided: messages and options ───────────────────────────────────────────────────────────────

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "kebab-case")]
pub enum Message {
    /// Requests a connection.
    Hello,
    /// Accepts a connection.
    Welcome,
    /// Rejects a `Hello`, and suggests other addresses to dial.
    Full {
        peers: Vec<Address>,
    },
    GetPeers,
    /// Answers `GetPeers`.
    Peers {
        peers: Vec<Address>,
    },
    Ping,
    Pong,
    /// Closes a connection, or signals that it doesn't exist.
    Bye,
}

/// The events that you pass to `host.report`.
#[derive(Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Report {
    #[serde(rename_all = "camelCase")]
    Connected {
        peer: Address,
        is_outgoing: bool,
    },
    /// `reason` is for your own reference, such as "bye" or "silence".
    Disconnected {
        peer: Address,
        reason: &'static str,
    },
    // The remaining events are optional. They track your address table for the charts.
    Learned {
        peer: Address,
        source: Address,
    },
    Verified {
        peer: Address,
    },
    Forgot {
        peer: Address,
    },
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Options {
    /// Interval between rounds.
    pub period: Millis,
    /// Target number of outbound connections, which are the ones that this node dials.
    pub target: usize,
    /// Maximum total connections. Inbound connections can use `limit - target` slots.
    pub limit: usize,
    /// Maximum number of addresses to store.
    pub max_known: usize,
    /// Maximum number of unverified addresses to store from any one peer.
    pub max_per_source: usize,
    /// Maximum number of addresses per response.
    pub max_shared: usize,
    /// How long to wait for a `Welcome` after dialing.
    pub dial_timeout: Millis,
    /// Idle timeout. Close a connection if no packet arrives on it for this long.
    pub silence: Millis,
}

type Host = peerlab::Host<Message>;

// ── Your code ────────────────────────────────────────────────────────────────────────────────────

#[derive(Serialize)]
pub struct Discovery {
    options: Options,
    // TODO: Add the fields that you need.
}

#[allow(unused_variables)] // Remove this line once you have filled in the code below.
impl Protocol for Discovery {
    type Message = Message;
    type Command = Ignored;
    type Options = Options;

    fn new(options: Options) -> Self {
        Self { options }
    }

    fn on_start(&mut self, host: &Host) {
        // Start at a random offset so that the nodes' rounds aren't synchronized.
        host.set_timer("beat", host.random().float() * self.options.period);
    }

    fn on_message(&mut self, host: &Host, from: Address, message: Message) {
        // TODO: Another node has sent a message.
    }

    fn on_timer(&mut self, host: &Host, name: &str) {
        // TODO: A new round begins.
        host.set_timer("beat", self.options.period);
    }
}

export!(Discovery);
