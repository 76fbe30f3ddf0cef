package main

import "peerlab"

// ── Provided: messages and options ───────────────────────────────────────────────────────────────

type Address = peerlab.Address

type (
	// Hello requests a connection.
	Hello struct{}
	// Welcome accepts a connection.
	Welcome struct{}
	// Full rejects a Hello, and suggests other addresses to dial.
	Full struct{ Peers []Address }
	// GetPeers requests addresses.
	GetPeers struct{}
	// Peers answers GetPeers.
	Peers struct{ Peers []Address }
	// Ping checks that a peer is alive.
	Ping struct{}
	// Pong answers Ping.
	Pong struct{}
	// Bye closes a connection, or signals that it doesn't exist.
	Bye struct{}
)

func (Hello) Type() string    { return "hello" }
func (Welcome) Type() string  { return "welcome" }
func (Full) Type() string     { return "full" }
func (GetPeers) Type() string { return "get-peers" }
func (Peers) Type() string    { return "peers" }
func (Ping) Type() string     { return "ping" }
func (Pong) Type() string     { return "pong" }
func (Bye) Type() string      { return "bye" }

// Connected is the detail of the "connected" report.
type Connected struct {
	Peer       Address
	IsOutgoing bool
}

// Disconnected is the detail of the "disconnected" report. Reason is for your own reference.
type Disconnected struct {
	Peer   Address
	Reason string
}

// These are the details of optional reports, which track your address table for the charts.
type (
	Learned  struct{ Peer, Source Address }
	Verified struct{ Peer Address }
	Forgot   struct{ Peer Address }
)

type Options struct {
	// Period is the interval between rounds.
	Period peerlab.Millis
	// Target is the desired number of outbound connections, which are the ones that this node dials.
	Target int
	// Limit is the maximum total connections. Inbound connections can use Limit - Target slots.
	Limit int
	// MaxKnown is the maximum number of addresses to store.
	MaxKnown int
	// MaxPerSource is the maximum number of unverified addresses to store from any one peer.
	MaxPerSource int
	// MaxShared is the maximum number of addresses per response.
	MaxShared int
	// DialTimeout is how long to wait for a Welcome after dialing.
	DialTimeout peerlab.Millis
	// Silence is the idle timeout. Close a connection if no packet arrives on it for this long.
	Silence peerlab.Millis
}

func init() {
	peerlab.RegisterMessages(Hello{}, Welcome{}, Full{}, GetPeers{}, Peers{}, Ping{}, Pong{}, Bye{})
	peerlab.Export("Discovery", NewDiscovery)
}

// main never runs, because the simulator calls your handlers directly.
func main() {}

// ── Your code ────────────────────────────────────────────────────────────────────────────────────

type Discovery struct {
	peerlab.Defaults
	host    *peerlab.Host
	options Options
	// TODO: Add the fields that you need.
}

func NewDiscovery(host *peerlab.Host, options Options) *Discovery {
	return &Discovery{host: host, options: options}
}

func (d *Discovery) OnStart() {
	// Start at a random offset so that the nodes' rounds aren't synchronized.
	d.host.SetTimer("beat", d.host.Random().Float64()*d.options.Period)
}

func (d *Discovery) OnMessage(from Address, message peerlab.Message) {
	// TODO: Another node has sent a message.
}

func (d *Discovery) OnTimer(name string) {
	// TODO: A new round begins.
	d.host.SetTimer("beat", d.options.Period)
}
